package lnhub.ops.command;

import java.util.List;
import java.util.Locale;
import lnhub.ops.hubrpc.GetRejectHtlcRequest;
import lnhub.ops.hubrpc.RejectHtlc;
import lnhub.ops.lnrpc.ChannelGraphRequest;
import lnhub.ops.lnrpc.FeeLimit;
import lnhub.ops.lnrpc.FeeReportRequest;
import lnhub.ops.lnrpc.ForwardingHistoryRequest;
import lnhub.ops.lnrpc.InboundFee;
import lnhub.ops.lnrpc.NetworkInfoRequest;
import lnhub.ops.lnrpc.NodePair;
import lnhub.ops.lnrpc.PolicyUpdateRequest;
import lnhub.ops.lnrpc.QueryRoutesRequest;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** The graph, fees and what was forwarded. */
final class RoutingVerbs {
    private RoutingVerbs() {
    }

    @Command(name = "queryroutes", description = "Find a route without paying.")
    static final class QueryRoutes extends Verb {
        @Parameters(arity = "0..1", index = "0", paramLabel = "DEST", description = "node id")
        private String destination;
        @Parameters(arity = "0..1", index = "1", paramLabel = "AMT", description = "satoshi")
        private Long amount;
        @Option(names = "--dest", paramLabel = "PUBKEY")
        private String destinationFlag;
        @Option(names = "--amt", paramLabel = "SAT")
        private Long amountFlag;
        @Option(names = "--fee_limit", paramLabel = "SAT")
        private Long feeLimit;
        @Option(names = "--fee_limit_percent", paramLabel = "PERCENT", description = "the same, of the amount")
        private Long feeLimitPercent;
        @Option(names = "--final_cltv_delta", paramLabel = "BLOCKS")
        private int finalCltvDelta;
        @Option(names = "--cltv_limit", paramLabel = "BLOCKS", description = "from now until the first HTLC expires")
        private int cltvLimit;
        @Option(names = "--outgoing_chan_id", paramLabel = "CHAN_ID", description = "one that may be the first",
                converter = Arguments.ChannelId.class)
        private List<Long> outgoing = List.of();
        @Option(names = "--ignore_pair", paramLabel = "FROM:TO", description = "nodes between which it must not go")
        private List<String> ignored = List.of();

        @Override
        int ask(NodeClient node) {
            Long sat = amount != null ? amount : amountFlag;
            if (sat == null) {
                throw wrong("AMT is missing");
            }
            var request = QueryRoutesRequest.newBuilder().setPubKey(either(destination, destinationFlag, "DEST"))
                    .setAmt(sat).setFinalCltvDelta(finalCltvDelta).setCltvLimit(cltvLimit)
                    .addAllOutgoingChanIds(outgoing).addAllIgnoredPairs(ignored.stream().map(this::pair).toList());
            if (feeLimit != null && feeLimitPercent != null) {
                throw wrong("either --fee_limit or --fee_limit_percent can be given, and not both");
            }
            if (feeLimit != null) {
                request.setFeeLimit(FeeLimit.newBuilder().setFixed(feeLimit));
            } else if (feeLimitPercent != null) {
                request.setFeeLimit(FeeLimit.newBuilder().setPercent(feeLimitPercent));
            }
            return print(node.lightning().queryRoutes(request.build()));
        }

        private NodePair pair(String text) {
            String[] nodes = text.split(":", 2);
            if (nodes.length != 2) {
                throw wrong("--ignore_pair must be FROM:TO, got " + text);
            }
            return NodePair.newBuilder().setFrom(bytes("ignore_pair", nodes[0])).setTo(bytes("ignore_pair", nodes[1]))
                    .build();
        }
    }

    @Command(name = "describegraph", description = "Print the graph as gossip has told it.")
    static final class DescribeGraph extends Verb {
        @Override
        int ask(NodeClient node) {
            return print(node.lightning().describeGraph(ChannelGraphRequest.getDefaultInstance()));
        }
    }

    @Command(name = "getnetworkinfo", description = "Show figures about the graph.")
    static final class GetNetworkInfo extends Verb {
        @Override
        int ask(NodeClient node) {
            return print(node.lightning().getNetworkInfo(NetworkInfoRequest.getDefaultInstance()));
        }
    }

    @Command(name = "feereport", description = "Show the fees of all channels and what they earned.")
    static final class FeeReport extends Verb {
        @Override
        int ask(NodeClient node) {
            return print(node.lightning().feeReport(FeeReportRequest.getDefaultInstance()));
        }
    }

    @Command(name = "updatechanpolicy", description = "Change the fees and limits of one channel or of all.")
    static final class UpdateChanPolicy extends Verb {
        /** From a tenth of the amount on, millionths or percent were meant. */
        private static final double UNLIKELY_RATE = 0.1;

        @Parameters(arity = "0..1", index = "0", paramLabel = "BASE_FEE_MSAT")
        private Long baseFee;
        @Parameters(arity = "0..1", index = "1", paramLabel = "FEE_RATE", description = "0.000001: one millionth")
        private Double feeRate;
        @Parameters(arity = "0..1", index = "2", paramLabel = "TIME_LOCK_DELTA", description = "blocks")
        private Integer timeLockDelta;
        @Option(names = "--base_fee_msat")
        private Long baseFeeFlag;
        @Option(names = "--fee_rate", description = "0.000001: one millionth")
        private Double feeRateFlag;
        @Option(names = "--fee_rate_ppm", description = "the same in millionths")
        private Integer feeRatePpm;
        @Option(names = "--time_lock_delta", paramLabel = "BLOCKS")
        private Integer timeLockDeltaFlag;
        @Option(names = "--min_htlc_msat")
        private Long minHtlcMsat;
        @Option(names = "--max_htlc_msat")
        private long maxHtlcMsat;
        @Option(names = "--inbound_base_fee_msat", description = "a discount: 0 or negative")
        private Integer inboundBase;
        @Option(names = "--inbound_fee_rate_ppm", description = "the same, in millionths")
        private Integer inboundRate;
        @Option(names = "--chan_point", paramLabel = "TXID:INDEX", description = "without it: all channels")
        private String chanPoint;

        @Override
        int ask(NodeClient node) {
            Long base = baseFee != null ? baseFee : baseFeeFlag;
            Integer delta = timeLockDelta != null ? timeLockDelta : timeLockDeltaFlag;
            Double rate = feeRate != null ? feeRate : feeRateFlag;
            boolean hasRate = rate != null || feeRatePpm != null;
            if (rate != null && feeRatePpm != null) {
                throw wrong("give either --fee_rate or --fee_rate_ppm");
            }
            if ((inboundBase == null) != (inboundRate == null)) {
                throw wrong("--inbound_base_fee_msat and --inbound_fee_rate_ppm come together");
            }
            if (base == null && delta == null && !hasRate && minHtlcMsat == null && maxHtlcMsat == 0
                    && inboundBase == null) {
                throw wrong("give at least one value to change");
            }
            var request = PolicyUpdateRequest.newBuilder().setBaseFeeMsat(base == null ? 0 : base)
                    .setTimeLockDelta(delta == null ? 0 : delta)
                    .setMaxHtlcMsat(maxHtlcMsat).setMinHtlcMsatSpecified(minHtlcMsat != null)
                    .setMinHtlcMsat(minHtlcMsat == null ? 0 : minHtlcMsat)
                    .setFeeRate(rate == null ? 0 : rate).setFeeRatePpm(feeRatePpm == null ? 0 : feeRatePpm);
            // A whole policy goes without it, so that a process of the previous release takes that too.
            if (base == null || delta == null || !hasRate) {
                request.getPartialUpdateBuilder().setBaseFeeMsat(base != null).setFeeRate(hasRate)
                        .setTimeLockDelta(delta != null);
            }
            if (inboundBase != null) {
                request.setInboundFee(InboundFee.newBuilder().setBaseFeeMsat(inboundBase).setFeeRatePpm(inboundRate));
            }
            if (chanPoint == null) {
                request.setGlobal(true);
            } else {
                request.setChanPoint(channelPoint(chanPoint));
            }
            if (rate != null && (rate >= UNLIKELY_RATE || rate > 0 && Math.round(rate * 1e6) == 0)) {
                progress(String.format(Locale.ROOT, "warning: --fee_rate is a fraction of the amount, so this asks for"
                        + " %,d ppm; --fee_rate_ppm takes millionths", Math.round(rate * 1e6)));
            }
            var answer = node.lightning().updateChannelPolicy(request.build());
            print(answer);
            return answer.getFailedUpdatesCount() == 0 ? 0 : 1;
        }
    }

    @Command(name = "rejecthtlc", description = "Stop or resume forwarding, in all processes.")
    static final class RejectHtlcs extends Verb {
        @Parameters(arity = "0..1", paramLabel = "on|off", description = "on: fail every new forward; default: show it")
        private String state;

        @Override
        int ask(NodeClient node) {
            if (state == null) {
                return print(node.hub().getRejectHtlc(GetRejectHtlcRequest.getDefaultInstance()));
            }
            if (!state.equals("on") && !state.equals("off")) {
                throw wrong("say on or off, got " + state);
            }
            return print(node.hub().setRejectHtlc(RejectHtlc.newBuilder().setRejectHtlc(state.equals("on")).build()));
        }
    }

    @Command(name = "fwdinghistory", description = "List settled forwards, oldest first.")
    static final class FwdingHistory extends Verb {
        @Parameters(arity = "0..1", index = "0", paramLabel = "START_TIME", converter = TypedPeriod.Start.class)
        private Long start;
        @Parameters(arity = "0..1", index = "1", paramLabel = "END_TIME", converter = TypedPeriod.End.class)
        private Long end;
        @Option(names = "--start_time", paramLabel = "TIME", description = TypedPeriod.TIME_HELP + "; default: -1d",
                defaultValue = "-1d", converter = TypedPeriod.Start.class)
        private long startFlag;
        @Option(names = "--end_time", paramLabel = "TIME", description = "the same; a day is included; default: now",
                converter = TypedPeriod.End.class)
        private long endFlag;
        @Option(names = "--index_offset", description = "how many to skip")
        private int indexOffset;
        @Option(names = "--max_events", description = "how many at most (default: 100, up to 50000)")
        private int maxEvents;
        @Option(names = "--incoming_chan_ids", paramLabel = "CHAN_ID", split = ",",
                description = "only those that came by one of these", converter = Arguments.ChannelId.class)
        private List<Long> incoming = List.of();
        @Option(names = "--outgoing_chan_ids", paramLabel = "CHAN_ID", split = ",",
                description = "only those that left by one of these", converter = Arguments.ChannelId.class)
        private List<Long> outgoing = List.of();
        @Option(names = "--skip_peer_alias_lookup", description = "leave the peers' aliases empty")
        private boolean withoutAliases;

        @Override
        int ask(NodeClient node) {
            return print(node.lightning().forwardingHistory(ForwardingHistoryRequest.newBuilder()
                    .setStartTime(start != null ? start : startFlag).setEndTime(end != null ? end : endFlag)
                    .setIndexOffset(indexOffset).setNumMaxEvents(maxEvents).addAllIncomingChanIds(incoming)
                    .addAllOutgoingChanIds(outgoing).setPeerAliasLookup(!withoutAliases).build()));
        }
    }
}
