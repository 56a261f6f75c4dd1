package lnhub.protocol.channel.simulation;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import lnhub.protocol.channel.ChannelState;
import lnhub.protocol.channel.Command;
import lnhub.protocol.channel.Event;
import lnhub.protocol.channel.OnChain;
import lnhub.protocol.channel.commitment.Settlement;
import lnhub.protocol.channel.kit.ChainFault;
import lnhub.protocol.channel.kit.Records;
import lnhub.protocol.channel.limits.ChannelPolicy;
import lnhub.protocol.transactions.OutPoint;

/** A mistake on chain that {@link ChainSimulation} must notice, planted between the channel and its driver. */
enum SimChainFault {
    NONE,
    /** What takes the outputs of a commitment is not noticed. */
    DEAF {
        @Override
        Optional<Command> heard(Command command, OutPoint funding) {
            return Optional.of(command).filter(any -> !(any instanceof Command.OutputSpent spent)
                    || spent.output().equals(funding));
        }
    },
    /** A reorganisation is not noticed. */
    FORGOTTEN_UNDOING {
        @Override
        Optional<Command> heard(Command command, OutPoint funding) {
            return Optional.of(command).filter(any -> !(any instanceof Command.BlocksUndone));
        }
    },
    /** What happened on chain is taken for final at once. */
    NO_DEPTH {
        @Override
        ChannelPolicy policy(ChannelPolicy right) {
            return Records.with(right, "buriedDepth", 1);
        }
    },
    /** Claims are published without a record of them. */
    UNRECORDED_CLAIM {
        @Override
        List<Event> recorded(List<Event> events) {
            List<Event> kept = new ArrayList<>(events);
            kept.removeIf(Event.ClaimPublished.class::isInstance);
            return kept;
        }
    },
    /** The HTLCs of revoked commitments are not looked up. */
    NO_RECORDS {
        @Override
        Optional<Command> heard(Command command, OutPoint funding) {
            return Optional.of(command).filter(any -> !(any instanceof Command.RevokedHtlcsFound));
        }
    },
    /** A preimage that a block shows is not told upstream. */
    UNSEEN_PREIMAGE {
        @Override
        Optional<ChainSimulation.Adversary> adversary() {
            return Optional.of(ChainSimulation.Adversary.LATE);
        }

        @Override
        List<Event> recorded(List<Event> events) {
            List<Event> kept = new ArrayList<>(events);
            kept.removeIf(event -> event instanceof Event.OfferedResolved resolved && resolved.outcomes().values()
                    .stream().anyMatch(Settlement::isFulfilled));
            return kept;
        }
    },
    /** Nothing that an HTLC of the peer's needs is published. */
    NO_CLAIMS,
    /** Of the blocks that a channel has missed it is told the last one only. */
    SKIPPED_BLOCKS {
        @Override
        Optional<Weather> weather() {
            return Optional.of(Weather.SLEEPY);
        }
    },
    /** What the mempool has refused or forgotten is not published again. */
    NEVER_AGAIN {
        @Override
        Optional<Weather> weather() {
            return Optional.of(Weather.DEAR);
        }
    },
    /** Each claim wants its whole budget, and nothing from a wallet that has less. */
    ALL_OR_NOTHING {
        @Override
        Optional<ChainSimulation.Adversary> adversary() {
            return Optional.of(ChainSimulation.Adversary.WITHHOLDER);
        }

        @Override
        Optional<Weather> weather() {
            return Optional.of(Weather.POOR);
        }

        @Override
        Optional<Command> heard(Command command, OutPoint funding) {
            return Optional.of(command).filter(any -> !(any instanceof Command.SweepsOrdered ordered)
                    || ordered.orders().stream().flatMap(order -> order.utxos().stream())
                            .allMatch(utxo -> utxo.amountSat() >= BUDGET_SAT));
        }
    },
    /** What a claim pays depends on how high the chain is, not on how long the claim has waited in the mempool. */
    URGENT_BY_HEIGHT {
        @Override
        Optional<Weather> weather() {
            return Optional.of(Weather.SLEEPY);
        }

        @Override
        List<Event> recorded(List<Event> events) {
            return events.stream().map(event -> event instanceof Event.ClaimPublished(var claim, var replaces)
                    ? new Event.ClaimPublished(Records.with(claim, "height", 0), replaces) : event).toList();
        }
    },
    /** Every fee rate is accepted, whatever that leaves of HTLCs. */
    ANY_RATE {
        @Override
        Optional<ChainSimulation.Adversary> adversary() {
            return Optional.of(ChainSimulation.Adversary.RAISER);
        }

        @Override
        ChannelPolicy policy(ChannelPolicy right) {
            return Records.with(right, "maxDustExposureMsat", Long.MAX_VALUE / 1_000);
        }
    },
    /** A close is agreed on without a look at what the mempool asks for. */
    NO_MINIMUM {
        @Override
        Optional<Weather> weather() {
            return Optional.of(Weather.DEAR);
        }

        @Override
        int minimum(ChannelState state, int rightPerKw) {
            return state instanceof OnChain ? rightPerKw : Troubles.LOWEST_PER_KW;
        }
    },
    /** That data is lost is known only while the block that has shown it is in the chain. Harms who has lost some. */
    FORGETS_LOSS {
        @Override
        ChannelState believed(ChannelState state, Command command) {
            return state instanceof OnChain closed && command instanceof Command.BlocksUndone
                    ? Records.with(closed, "lost", false) : state;
        }
    },
    /** An HTLC is given up without waiting for the blocks that whoever asks has seen already. */
    HASTY {
        @Override
        Optional<Weather> weather() {
            return Optional.of(Weather.LAGGING);
        }

        @Override
        Optional<ChainSimulation.Adversary> adversary() {
            return Optional.of(ChainSimulation.Adversary.LATE);
        }

        @Override
        Optional<Command> heard(Command command, OutPoint funding) {
            return Optional.of(ChainFault.HASTY.heard(command));
        }
    };

    private static final long BUDGET_SAT = 100_000;

    /** The only one against whom it does harm. */
    Optional<ChainSimulation.Adversary> adversary() {
        return Optional.empty();
    }

    /** The only weather in which it does harm. */
    Optional<Weather> weather() {
        return Optional.empty();
    }

    /** What a channel hears instead of this, if anything. */
    Optional<Command> heard(Command command, OutPoint funding) {
        return Optional.of(command);
    }

    List<Event> recorded(List<Event> events) {
        return events;
    }

    ChannelPolicy policy(ChannelPolicy right) {
        return right;
    }

    /** What a channel takes for the mempool's minimum. */
    int minimum(ChannelState state, int rightPerKw) {
        return rightPerKw;
    }

    /** What a channel takes for its state when it is told this. */
    ChannelState believed(ChannelState state, Command command) {
        return state;
    }
}
