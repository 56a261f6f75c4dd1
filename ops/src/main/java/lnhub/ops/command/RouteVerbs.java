package lnhub.ops.command;

import com.google.protobuf.ByteString;
import com.google.protobuf.InvalidProtocolBufferException;
import com.google.protobuf.Message;
import com.google.protobuf.util.JsonFormat;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.List;
import java.util.Locale;
import lnhub.ops.json.JsonInput;
import lnhub.ops.lnrpc.QueryRoutesResponse;
import lnhub.ops.lnrpc.Route;
import lnhub.ops.routerrpc.BuildRouteRequest;
import lnhub.ops.routerrpc.BuildRouteResponse;
import lnhub.ops.routerrpc.ChanStatusAction;
import lnhub.ops.routerrpc.RouteFeeRequest;
import lnhub.ops.routerrpc.SendToRouteRequest;
import lnhub.ops.routerrpc.UpdateChanStatusRequest;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Routes made by hand. */
final class RouteVerbs {
    private static final int ADDRESS_BYTES = 32;

    private RouteVerbs() {
    }

    @Command(name = "buildroute", description = "Build a route over given nodes.")
    static final class BuildRoute extends Verb {
        @Option(names = "--amt", paramLabel = "SAT", required = true)
        private long amount;
        @Option(names = "--final_cltv_delta", paramLabel = "BLOCKS")
        private int finalCltvDelta;
        @Option(names = "--hops", paramLabel = "PUBKEYS", split = ",", required = true,
                description = "node ids, from a peer of this node to the destination")
        private List<String> hops;
        @Option(names = "--outgoing_chan_id", paramLabel = "CHAN_ID", description = "the first channel",
                converter = Arguments.ChannelId.class)
        private long outgoing;
        @Option(names = "--payment_addr", paramLabel = "HEX", description = "of the invoice that will be paid")
        private String paymentAddress = "";

        @Override
        int ask(NodeClient node) {
            return print(node.router().buildRoute(BuildRouteRequest.newBuilder().setAmtMsat(amount * 1000)
                    .setFinalCltvDelta(finalCltvDelta).setOutgoingChanId(outgoing)
                    .addAllHopPubkeys(hops.stream().map(hop -> bytes("hops", hop)).toList())
                    .setPaymentAddr(bytes("payment_addr", paymentAddress)).build()));
        }
    }

    @Command(name = "sendtoroute", description = "Pay over a route that queryroutes or buildroute has printed.")
    static final class SendToRoute extends Verb {
        @Option(names = {"--payment_hash", "--pay_hash"}, paramLabel = "HASH", required = true)
        private String paymentHash;
        @Option(names = {"--routes", "-r"}, paramLabel = "JSON")
        private String routesFlag;
        @Parameters(arity = "0..1", index = "0", paramLabel = "ROUTES", description = "the same; - reads it")
        private String routes;

        @Override
        int ask(NodeClient node) {
            String json = either(routes, routesFlag, "ROUTES");
            return print(node.router().sendToRouteV2(SendToRouteRequest.newBuilder()
                    .setPaymentHash(bytes("payment_hash", paymentHash))
                    .setRoute(route(json.equals("-") ? read() : json)).build()));
        }

        @Override
        String beforeRepeating() {
            return "look with trackpayment before you repeat it";
        }

        private static String read() {
            try {
                return new String(System.in.readAllBytes(), StandardCharsets.UTF_8);
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        }

        private Route route(String json) {
            try {
                QueryRoutesResponse found = parse(json, QueryRoutesResponse.newBuilder()).build();
                Route route = found.getRoutesCount() > 0 ? found.getRoutes(0)
                        : parse(json, BuildRouteResponse.newBuilder()).build().getRoute();
                return route.getHopsCount() == 0 ? route : readable(route);
            } catch (InvalidProtocolBufferException e) {
                throw wrong("ROUTES must be what queryroutes or buildroute prints: " + e.getMessage());
            }
        }

        private static <T extends Message.Builder> T parse(String json, T message)
                throws InvalidProtocolBufferException {
            JsonInput.merge(JsonFormat.parser().ignoringUnknownFields(), json, message);
            return message;
        }

        /** JSON has bytes in base 64, but we print them in hexadecimal: that was read as what it was not. */
        private Route readable(Route route) {
            Route.Builder message = route.toBuilder();
            var last = message.getHopsBuilder(message.getHopsCount() - 1);
            ByteString address = last.getMppRecord().getPaymentAddr();
            if (!address.isEmpty() && address.size() != ADDRESS_BYTES) {
                last.getMppRecordBuilder().setPaymentAddr(bytes("payment_addr",
                        Base64.getEncoder().encodeToString(address.toByteArray())));
            }
            return message.build();
        }
    }

    @Command(name = "estimateroutefee", description = "Estimate what a payment would cost, by the graph.")
    static final class EstimateRouteFee extends Verb {
        @Option(names = "--dest", paramLabel = "PUBKEY")
        private String destination = "";
        @Option(names = "--amt", paramLabel = "SAT")
        private long amount;
        @Option(names = "--pay_req", paramLabel = "INVOICE", description = "instead of both")
        private String invoice = "";
        @Option(names = "--outgoing_chan_id", paramLabel = "CHAN_ID", description = "one that may be the first",
                converter = Arguments.ChannelId.class)
        private List<Long> outgoing = List.of();

        @Override
        int ask(NodeClient node) {
            return print(node.router().estimateRouteFee(RouteFeeRequest.newBuilder()
                    .setDest(bytes("dest", destination)).setAmtSat(amount).setPaymentRequest(invoice)
                    .addAllOutgoingChanIds(outgoing).build()));
        }
    }

    @Command(name = "updatechanstatus", description = "Tell the network whether to route over a channel.")
    static final class UpdateChanStatus extends Verb {
        @Option(names = "--chan_point", paramLabel = "TXID:INDEX", required = true)
        private String chanPoint;
        @Option(names = "--action", paramLabel = "ACTION", required = true,
                description = "disable; enable, if its peer is there; auto: as it is")
        private String action;

        @Override
        int ask(NodeClient node) {
            if (!List.of("enable", "disable", "auto").contains(action)) {
                throw wrong("--action must be enable, disable or auto, got " + action);
            }
            return print(node.router().updateChanStatus(UpdateChanStatusRequest.newBuilder()
                    .setChanPoint(channelPoint(chanPoint))
                    .setAction(ChanStatusAction.valueOf(action.toUpperCase(Locale.ROOT))).build()));
        }
    }
}
