package lnhub.protocol.channel.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import lnhub.protocol.channel.Effect;
import lnhub.protocol.channel.Funded;
import lnhub.protocol.channel.Live;
import lnhub.protocol.channel.Normal;
import lnhub.protocol.channel.commitment.Commitments;
import lnhub.protocol.channel.commitment.Funding;
import lnhub.protocol.channel.commitment.View;
import lnhub.protocol.channel.kit.Expect;
import lnhub.protocol.channel.kit.Rogue;
import lnhub.protocol.channel.kit.SplicedPair;
import lnhub.protocol.channel.kit.TransactionCheck;
import lnhub.protocol.crypto.Signature;
import lnhub.protocol.signer.CommitmentTransactions;
import lnhub.protocol.transactions.OutPoint;
import lnhub.protocol.units.Bytes32;
import lnhub.protocol.wire.ErrorMessage;
import lnhub.protocol.wire.Message;
import lnhub.protocol.wire.TxSignatures;
import lnhub.protocol.wire.Warning;

/** What holds after each step of a {@link SpliceSimulation}, as long as nobody closes the channel. */
final class SpliceInvariants {
    /** The warnings that honest ends send each other: of timeouts, and of a splice that has moved to another block. */
    private static final Pattern HARMLESS =
            Pattern.compile("has been quiescent for|had no answer|is not this channel's");

    private final SplicedPair channel;
    private final Map<SplicedPair.Side, Integer> messagesSeen = new HashMap<>();
    /** For each end and funding output, every commitment that it could ever publish. */
    private final Map<SplicedPair.Side, Map<OutPoint, Rogue>> commitments = new HashMap<>();
    private final Set<Signature> verified = new HashSet<>();
    private final Map<SplicedPair.Side, Set<Bytes32>> signed = new HashMap<>();

    private final Map<Numbered, Bytes32> txids = new HashMap<>();

    private record Numbered(SplicedPair.Side holder, OutPoint funding, long number) {
    }

    SpliceInvariants(SplicedPair channel) {
        this.channel = channel;
        for (SplicedPair.Side side : channel.sides()) {
            commitments.put(side, new HashMap<>());
            signed.put(side, new HashSet<>());
            side.chain.listener = side.chain.listener.andThen(effect -> {
                if (effect instanceof Effect.PruneRevoked(long below)) {
                    checkPruning(side, below);
                }
            });
        }
        check();
    }

    Optional<Rogue> commitments(SplicedPair.Side side, OutPoint funding) {
        return Optional.ofNullable(commitments.get(side).get(funding));
    }

    void check() {
        for (SplicedPair.Side side : channel.sides()) {
            List<Message> sent = side.end.sent;
            sent.subList(messagesSeen.getOrDefault(side, 0), sent.size()).forEach(message -> check(side, message));
            messagesSeen.put(side, sent.size());
            assertThat(side.end.state()).as("honest ends keep their channel").isInstanceOf(Normal.class);
            checkCommitments(side);
            checkSignedSplices(side);
        }
    }

    private void check(SplicedPair.Side side, Message message) {
        switch (message) {
            case ErrorMessage _, Warning _ -> assertThat(Expect.text(message)).containsPattern(HARMLESS);
            case TxSignatures signatures -> signed.get(side).add(signatures.txid());
            default -> { }
        }
    }

    private void checkCommitments(SplicedPair.Side side) {
        Funded funded = side.funded();
        for (Funding funding : funded.commitments().fundings()) {
            if (verified.add(funding.signature())) {
                Commitments there = funded.commitments().on(funding);
                TransactionCheck.current(there, side.end.node.keys(side.end.ref), channel.pair::preimage);
                Bytes32 txid = CommitmentTransactions.local(there, side.end.node.signer(side.end.ref),
                        there.localNumber(), View.LOCAL).txid();
                assertThat(txids.computeIfAbsent(new Numbered(side, funding.outPoint(), there.localNumber()),
                        _ -> txid)).as("the one commitment of a number on a funding").isEqualTo(txid);
                commitments.get(side).computeIfAbsent(funding.outPoint(), _ -> new Rogue(side.end.node, side.end.ref))
                        .keep(side.end.ref, new Normal(funded.with(there)));
            }
        }
    }

    /** The peer holds no commitment on our funding output from before the HTLCs that we keep. */
    private void checkPruning(SplicedPair.Side side, long below) {
        commitments(channel.peerOf(side), side.funded().funding().outPoint()).ifPresent(peer ->
                assertThat(peer.kept()).as("revoked commitments whose HTLCs are deleted").noneMatch(kept ->
                        kept.number() < below && !kept.commitment().htlcTransactions().isEmpty()));
    }

    /** Whatever we have signed that spends the output we run on, the journal has our commitment on it. */
    private void checkSignedSplices(SplicedPair.Side side) {
        Commitments durable = ((Live) side.end.journal.durable()).funded().commitments();
        for (Bytes32 txid : signed.get(side)) {
            if (channel.parents.get(txid).equals(durable.funding().outPoint())) {
                assertThat(durable.funding(txid)).as("a commitment on a splice that we have signed").isPresent();
            }
        }
    }
}
