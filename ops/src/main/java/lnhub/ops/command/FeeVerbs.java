package lnhub.ops.command;

import lnhub.ops.hubrpc.ExplainFeesRequest;
import lnhub.ops.hubrpc.ListFeesRequest;
import lnhub.ops.hubrpc.PinFeesRequest;
import lnhub.ops.hubrpc.UndoFeeDecisionRequest;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code hub fees}. */
final class FeeVerbs {
    private static final String CHANNEL = "the channel's id: a number, 112x3x0 or 112:3:0";

    private FeeVerbs() {
    }

    @Command(name = "fees", description = "List what the fee engine has set or suggests; explain, pin or undo it.",
            subcommands = {ListFees.class, Explain.class, Pin.class, Unpin.class, Undo.class})
    static final class Fees extends TextVerb {
        @Override
        int answer(NodeClient node) {
            return show(node.fees().listFees(ListFeesRequest.getDefaultInstance()), FeeText::list);
        }
    }

    @Command(name = "list", description = "Show each channel's fee and last decision, and recent rebalancings.")
    static final class ListFees extends TextVerb {
        @Override
        int answer(NodeClient node) {
            return show(node.fees().listFees(ListFeesRequest.getDefaultInstance()), FeeText::list);
        }
    }

    @Command(name = "explain", description = "Show a channel's decisions of 30 days, with rules, inputs and results.")
    static final class Explain extends TextVerb {
        @Parameters(paramLabel = "CHAN_ID", description = CHANNEL, converter = Arguments.ChannelId.class)
        private long channel;

        @Override
        int answer(NodeClient node) {
            return show(node.fees().explainFees(ExplainFeesRequest.newBuilder().setChanId(channel).build()),
                    FeeText::explanation);
        }
    }

    /** For one channel or for all. */
    abstract static class Pinning extends TextVerb {
        @Parameters(arity = "0..1", paramLabel = "CHAN_ID", description = CHANNEL,
                converter = Arguments.ChannelId.class)
        private Long channel;
        @Option(names = "--all", description = "every open channel")
        private boolean all;

        final PinFeesRequest request() {
            if (all == (channel != null)) {
                throw wrong("give either a channel's id or --all");
            }
            return PinFeesRequest.newBuilder().setAll(all).setChanId(all ? 0 : channel).build();
        }
    }

    @Command(name = "pin", description = "Take a channel from the engine. It keeps its outbound fee; the engine's"
            + " inbound discount and limit on HTLCs end.")
    static final class Pin extends Pinning {
        @Override
        int answer(NodeClient node) {
            return show(node.fees().pinFees(request()), answer -> FeeText.channels(answer.getChannelsList()));
        }
    }

    @Command(name = "unpin", description = "Give a channel to the engine.")
    static final class Unpin extends Pinning {
        @Override
        int answer(NodeClient node) {
            return show(node.fees().unpinFees(request()), answer -> FeeText.channels(answer.getChannelsList()));
        }
    }

    @Command(name = "undo", description = "Return to the fee before the engine's last change, and pin it.")
    static final class Undo extends TextVerb {
        @Parameters(paramLabel = "CHAN_ID", description = CHANNEL, converter = Arguments.ChannelId.class)
        private long channel;

        @Override
        int answer(NodeClient node) {
            return show(node.fees().undoFeeDecision(UndoFeeDecisionRequest.newBuilder().setChanId(channel).build()),
                    answer -> FeeText.channels(answer.getChannelsList()));
        }
    }
}
