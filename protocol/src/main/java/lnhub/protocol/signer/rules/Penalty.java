package lnhub.protocol.signer.rules;

import java.util.List;
import java.util.stream.Stream;
import lnhub.protocol.claims.ClaimTransaction;
import lnhub.protocol.transactions.ShutdownScript;
import lnhub.protocol.transactions.UnsignedTransaction;
import lnhub.protocol.units.Bytes;
import lnhub.protocol.units.ChannelRef;

/** A transaction with which the signer itself takes one output of a breach. It pays its own fee. */
public record Penalty(ChannelRef channel, ClaimTransaction transaction) {
    /** The hub has this part of to_self_delay to punish a breach itself. */
    private static final int HUBS_PART = 4;
    private static final int MIN_FEERATE_PER_KW = 253;
    /** Within the blocks that are left the feerate can double so often: from 1 sat/vB to 4,096. */
    private static final int DOUBLINGS = 12;
    private static final int MOST_BLOCKS_PER_DOUBLING = 6;

    /** One for each output, so that an output that is taken in a block that is not buried yet spoils no other. */
    static Stream<Penalty> due(SignedChannel channel, int tip, int sinceHeight, int estimatePerKw, Bytes script) {
        int delay = channel.params().local().toSelfDelay();
        return channel.spend().stream().flatMap(spend -> spend.penalties().stream()).flatMap(claim -> {
            long first = Math.max(claim.fromHeight() + delay / HUBS_PART, sinceHeight);
            long step = Math.clamp((claim.fromHeight() + delay - first) / DOUBLINGS, 1, MOST_BLOCKS_PER_DOUBLING);
            long weight = UnsignedTransaction.overheadWeight(1, 1) + claim.weight()
                    + UnsignedTransaction.outputWeight(script);
            long feeSat = Math.ceilDiv(Math.max(estimatePerKw, MIN_FEERATE_PER_KW) * weight, 1000);
            long mostSat = claim.amountSat() - ShutdownScript.dustThresholdSat(script);
            return tip >= first && feeSat <= mostSat && ClaimTransaction.paying(List.of(claim), List.of(), script,
                    Math.min(mostSat, feeSat << Math.min((tip - first) / step, DOUBLINGS)), 1)
                    instanceof ClaimTransaction built ? Stream.of(new Penalty(channel.params().ref(), built))
                    : Stream.empty();
        });
    }
}
