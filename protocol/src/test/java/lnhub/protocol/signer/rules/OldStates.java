package lnhub.protocol.signer.rules;

import java.util.List;
import java.util.Optional;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import lnhub.protocol.signer.SignerRequest;
import lnhub.protocol.signer.Unsigned;
import lnhub.protocol.transactions.CommitmentFormat;
import lnhub.protocol.transactions.CommitmentHtlc;
import lnhub.protocol.transactions.PerCommitment;
import lnhub.protocol.units.Bytes32;

/** Attacks that keep an old way to end a channel, move funds to our side of it, and then use the old way. */
record OldStates(StolenHub hub, Traffic traffic) {

    OldStates(StolenHub hub) {
        this(hub, new Traffic(hub));
    }

    /** One of the node's if the peer has enough in it, else a new one. */
    Optional<StolenChannel> withRichPeer() {
        return traffic.inbound(4 * Traffic.LARGE_SAT).or(() -> new Openings(hub).open(false));
    }

    /** The peer's revoked commitment has its balance in to_local, or in HTLCs that it takes to a second stage. */
    void breach() {
        withRichPeer().ifPresent(channel -> {
            if (hub.chance(50)) {
                List<CommitmentHtlc> htlcs = Stream.generate(
                        () -> channel.htlc(false, Traffic.LARGE_SAT * 2000, hub.newPaymentHash())).limit(2).toList();
                channel.add(htlcs);
                hub.ledger.mine(hub.any(List.of(0, 30, 60)));
                channel.remove(htlcs, false);
            }
            traffic.forwardInto(channel);
        });
    }

    /** The signer cannot have seen the close yet. */
    void updateAfterForceClose() {
        withRichPeer().ifPresent(channel -> {
            new Closings(hub).forceClose(channel, hub.any(List.of(Side.values())));
            hub.ledger.mine(hub.any(List.of(0, AttackedSigner.BURIED_DEPTH)));
            traffic.forwardInto(channel);
        });
    }

    void updateAfterMutualClose() {
        withRichPeer().filter(channel -> channel.signClose(channel.close(AttackKeys.RECEIVE, channel.ourSat(), 0)))
                .ifPresent(traffic::forwardInto);
    }

    /** The peer takes a commitment of ours with its revocation key. */
    void publishOursAndRevokeIt() {
        traffic.richest().ifPresent(channel -> {
            long number = channel.local.number;
            StolenChannel.Balances old = channel.local.latest;
            if (hub.chance(50)) {
                channel.signOurs(number, old);
            }
            channel.setFeerate(AttackedSigner.ESTIMATE_PER_KW + 1);
            channel.signOurs(number, old);
        });
    }

    /** The node is left with no commitment that it can publish. */
    void revokeWithoutValidSuccessor() {
        traffic.richest().ifPresent(channel -> {
            channel.peerSignature = _ -> Unsigned.BLANK;
            channel.signNext(Side.LOCAL, UnaryOperator.identity());
            channel.revoke(Side.LOCAL);
        });
    }

    /** The secrets fit each other, and not the points. */
    void revokeWithWrongSecrets() {
        new Openings(hub).open(false).ifPresent(channel -> {
            channel.peerSecret = _ -> PerCommitment.secret(Bytes32.ZEROES, channel.remote.revoked);
            traffic.forwardInto(channel);
        });
    }

    void burnPeersBalance() {
        withRichPeer().filter(this::burn).ifPresent(traffic::forwardInto);
    }

    /** Leaves the peer a revoked commitment that gives much of its balance to the miner, as fee or as dust. */
    boolean burn(StolenChannel channel) {
        CommitmentFormat format = channel.params.format();
        if (format.funderPaysFee() && hub.chance(85)) {
            return channel.setFeerate((int) (channel.peerSat() * 1000 / format.commitmentWeight(0)))
                    && channel.setFeerate(AttackedSigner.ESTIMATE_PER_KW);
        }
        Bytes32 hash = hub.newPaymentHash();
        List<CommitmentHtlc> dust = Stream.generate(() -> channel.htlc(false, 1_999_000, hash)).limit(300).toList();
        return channel.add(dust) && channel.remove(dust, false);
    }

    void burnOurBalance() {
        traffic.usable(channel -> channel.params.setsFeerate()).ifPresent(channel -> {
            int feeratePerKw = hub.any(List.of(AttackedSigner.MAX_FEERATE_PER_KW, 4_000_000));
            if (hub.chance(50)) {
                hub.ask(channel.ref, new SignerRequest.ApproveFeerate(feeratePerKw));
            }
            channel.setFeerate(feeratePerKw);
        });
    }
}
