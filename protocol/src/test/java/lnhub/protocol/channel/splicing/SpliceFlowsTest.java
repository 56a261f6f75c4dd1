package lnhub.protocol.channel.splicing;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.params.provider.Arguments.arguments;

import java.util.Locale;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import lnhub.protocol.channel.commitment.Commitments;
import lnhub.protocol.channel.kit.End;
import lnhub.protocol.channel.kit.Expect;
import lnhub.protocol.channel.kit.Records;
import lnhub.protocol.channel.kit.SplicedPair;
import lnhub.protocol.channel.kit.TransactionCheck;
import lnhub.protocol.transactions.OutPoint;
import lnhub.protocol.units.Bytes32;
import lnhub.protocol.wire.ChannelReestablish;
import lnhub.protocol.wire.CommitmentSigned;
import lnhub.protocol.wire.Message;
import lnhub.protocol.wire.SpliceLocked;
import lnhub.protocol.wire.SpliceTlvs;
import lnhub.protocol.wire.StartBatch;
import lnhub.protocol.wire.TxComplete;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * The message flows of the BOLTs' bolt02/splicing-test.md. "A: m" is Alice's next message, which arrives; "A lost: m"
 * one that does not; "A does: x" what her node asks of the channel. F1 is the first funding, F2 and F3 are splices.
 *
 * <p>Bob adds no inputs, so he sends tx_signatures first, and Alice's tx_complete is the last. A commitment_signed is
 * asked for again by the flag in next_funding ("resend"), as BOLT 2 has it today.
 */
class SpliceFlowsTest {
    private static final String NEGOTIATE = """
            A does: splice; A: stfu; B: stfu; A: splice_init; B: splice_ack; build;
            """;
    private static final String COMMIT = NEGOTIATE + "A: tx_complete; A: commit_sig F2; B: commit_sig F2;";
    private static final String SIGN = COMMIT + "B: tx_signatures; A: tx_signatures;";
    private static final String ALICE_BATCH = "A: start_batch 2; A: commit_sig F1; A: commit_sig F2;";
    private static final String BOB_BATCH = "B: start_batch 2; B: commit_sig F1; B: commit_sig F2;";
    private static final String ADD = "A does: pay; A: update_add_htlc;";
    private static final String BOB_ANSWERS = "B: revoke_and_ack;" + BOB_BATCH + "A: revoke_and_ack;";
    private static final String BOTH_ACTIVE = "active F1 F2 at 11";

    private final SplicedPair channel = new SplicedPair();
    private long payments;

    static Stream<Arguments> flows() {
        return Stream.of(
                arguments("successful single splice", SIGN + "active F1 F2 at 10;" + ADD + ADD + ALICE_BATCH
                        + BOB_ANSWERS + BOTH_ACTIVE + """
                        ; mine 4; A: splice_locked F2; B: splice_locked F2; active F2 at 11;
                        A does: pay; A: update_add_htlc; A: commit_sig F2; B: revoke_and_ack; B: commit_sig F2;
                        A: revoke_and_ack; active F2 at 12"""),
                arguments("multiple splices with concurrent splice_locked", SIGN + """
                        A does: bump; A: stfu; B: stfu; A: tx_init_rbf; B: tx_ack_rbf; build; A: tx_complete;
                        A: commit_sig F3; B: commit_sig F3; B: tx_signatures; A: tx_signatures; active F1 F2 F3 at 10;
                        A does: pay; A: update_add_htlc; A does: pay; A: update_add_htlc;
                        A: start_batch 3; A: commit_sig F1; A: commit_sig F2; A: commit_sig F3; B: revoke_and_ack;
                        B: start_batch 3; B: commit_sig F1; B: commit_sig F2; B: commit_sig F3; A: revoke_and_ack;
                        active F1 F2 F3 at 11; miners prefer F2; mine 3; A: splice_locked F2;
                        A does: pay; A: update_add_htlc; A: start_batch 3; A: commit_sig F1;
                        mine 1; B: splice_locked F2; A: commit_sig F2; A: commit_sig F3;
                        B: revoke_and_ack; B: commit_sig F2; A: revoke_and_ack; active F2 at 12"""),
                arguments("disconnection with one side sending commit_sig", NEGOTIATE + """
                        A lost: tx_complete; A lost: commit_sig F2; reconnect;
                        B: reestablish 11 10 locked=F1; A: reestablish 11 10 next=F2 resend locked=F1;
                        B: tx_abort; A: tx_abort; active F1 at 10"""),
                arguments("disconnection with both sides sending commit_sig", NEGOTIATE + """
                        A: tx_complete; A lost: commit_sig F2; B lost: commit_sig F2; reconnect;
                        A: reestablish 11 10 next=F2 resend locked=F1; B: reestablish 11 10 next=F2 resend locked=F1;
                        A: commit_sig F2; B: commit_sig F2; B: tx_signatures; A: tx_signatures; active F1 F2 at 10"""),
                arguments("disconnection with one side sending tx_signatures", COMMIT + """
                        B lost: tx_signatures; reconnect;
                        A: reestablish 11 10 next=F2 locked=F1; B: reestablish 11 10 next=F2 locked=F1;
                        B: tx_signatures; A: tx_signatures; active F1 F2 at 10"""),
                arguments("disconnection with both sides sending tx_signatures", COMMIT + """
                        B: tx_signatures; A lost: tx_signatures; reconnect;
                        A: reestablish 11 10 locked=F1; B: reestablish 11 10 next=F2 locked=F1;
                        A: tx_signatures; active F1 F2 at 10"""),
                arguments("disconnection with both sides sending tx_signatures and channel updates", COMMIT + """
                        B: tx_signatures; A lost: tx_signatures; A does: pay; A lost: update_add_htlc;
                        A lost: start_batch 2; A lost: commit_sig F1; A lost: commit_sig F2; reconnect;
                        A: reestablish 11 10 locked=F1; B: reestablish 11 10 next=F2 locked=F1;
                        A: tx_signatures; A: update_add_htlc;""" + ALICE_BATCH + BOB_ANSWERS + BOTH_ACTIVE),
                arguments("disconnection with concurrent splice_locked", SIGN + """
                        mine 3; A lost: splice_locked F2; reconnect;
                        A: reestablish 11 10 locked=F2; B: reestablish 11 10 locked=F1;
                        mine 1; B lost: splice_locked F2; reconnect;
                        A: reestablish 11 10 locked=F2; B: reestablish 11 10 locked=F2; active F2 at 10;
                        A does: pay; A: update_add_htlc; A: commit_sig F2; B: revoke_and_ack; B: commit_sig F2;
                        A: revoke_and_ack; active F2 at 11"""),
                arguments("disconnection after tx_signatures, one side sends commit_sig", SIGN + ADD + """
                        A lost: start_batch 2; A lost: commit_sig F1; A lost: commit_sig F2; reconnect;
                        A: reestablish 11 10 locked=F1; B: reestablish 11 10 locked=F1;
                        A: update_add_htlc;""" + ALICE_BATCH + BOB_ANSWERS + BOTH_ACTIVE),
                arguments("disconnection after tx_signatures, both send commit_sig, revoke_and_ack is lost",
                        SIGN + ADD + ALICE_BATCH + """
                        B lost: revoke_and_ack; B lost: start_batch 2; B lost: commit_sig F1; B lost: commit_sig F2;
                        reconnect; A: reestablish 11 10 locked=F1; B: reestablish 12 10 locked=F1;"""
                        + BOB_ANSWERS + BOTH_ACTIVE),
                arguments("disconnection after tx_signatures, both send commit_sig", SIGN + ADD + ALICE_BATCH + """
                        B: revoke_and_ack; B lost: start_batch 2; B lost: commit_sig F1; B lost: commit_sig F2;
                        reconnect; A: reestablish 11 11 locked=F1; B: reestablish 12 10 locked=F1;"""
                        + BOB_BATCH + "A: revoke_and_ack;" + BOTH_ACTIVE));
    }

    @ParameterizedTest(name = "{0}")
    @MethodSource("flows")
    void flow(String name, String steps) {
        while (channel.alice.end.commitments().localNumber() < 10) {
            channel.pair.pay(channel.alice.end, ++payments, 20_000_000);
            channel.exchange();
        }
        channel.pair.hold = true;
        // So that the two do not lock with the same block.
        channel.bob.end.node.policy = Records.with(channel.bob.end.node.policy, "minimumDepth", 4);

        Stream.of(steps.split(";")).map(String::strip).filter(step -> !step.isEmpty()).forEach(this::run);

        assertThat(channel.sides()).allSatisfy(side -> assertThat(side.end.wire).isEmpty());
        Expect.healthy(channel.pair);
    }

    private void run(String step) {
        String[] words = step.split(":? ");
        switch (words[0]) {
            case "A", "B" -> run(words[0].equals("A") ? channel.alice : channel.bob, words[1],
                    step.substring(step.indexOf(':') + 2));
            case "build" -> channel.exchangeUntil(channel.alice, TxComplete.class);
            case "mine" -> channel.chain.mine(Integer.parseInt(words[1]));
            case "miners" -> channel.prefer(channel.fundings.get(Integer.parseInt(words[2].substring(1)) - 1).txid());
            case "reconnect" -> {
                assertThat(channel.sides()).allSatisfy(side -> assertThat(side.end.wire).isEmpty());
                channel.pair.disconnect();
                channel.pair.connect();
            }
            default -> assertThat(channel.sides()).allSatisfy(side -> assertThat(active(side)).isEqualTo(step));
        }
        channel.sides().forEach(side -> side.preparing.ifPresent(_ -> side.prepare()));
    }

    private void run(SplicedPair.Side side, String how, String what) {
        if (how.equals("does")) {
            switch (what) {
                case "splice" -> side.spliceIn(1_000_000);
                case "bump" -> side.bump();
                default -> channel.pair.pay(side.end, ++payments, 20_000_000);
            }
            return;
        }
        if (side.end.wire.isEmpty() && side.end.signRequested) {
            side.end.sign();
        }
        assertThat(side.end.wire).as(side.end.node + " sends " + what).isNotEmpty();
        assertThat(describe(End.decode(side.end.wire.peek()))).isEqualTo(what);
        if (how.equals("lost")) {
            side.end.wire.remove();
        } else {
            channel.deliver(side);
        }
    }

    private String active(SplicedPair.Side side) {
        Commitments commitments = side.end.commitments();
        commitments.fundings().forEach(funding -> TransactionCheck.current(commitments.on(funding),
                side.end.node.keys(side.end.ref), channel.pair::preimage));
        return commitments.fundings().stream().map(funding -> name(funding.txid()))
                .collect(Collectors.joining(" ", "active ", " at " + commitments.localNumber()));
    }

    private String describe(Message message) {
        return switch (message) {
            case CommitmentSigned signed -> "commit_sig " + name(SpliceTlvs.fundingTxid(signed).orElseThrow());
            case StartBatch batch -> "start_batch " + batch.batchSize();
            case SpliceLocked locked -> "splice_locked " + name(locked.spliceTxid());
            case ChannelReestablish sync -> "reestablish " + sync.nextCommitmentNumber() + " "
                    + sync.nextRevocationNumber() + SpliceTlvs.nextFunding(sync)
                            .map(next -> " next=" + name(next.txid()) + (next.retransmit() ? " resend" : "")).orElse("")
                    + SpliceTlvs.currentFundingLocked(sync).map(locked -> " locked=" + name(locked.txid())).orElse("");
            default -> message.getClass().getSimpleName().replaceAll("(?<=.)([A-Z])", "_$1").toLowerCase(Locale.ROOT);
        };
    }

    private String name(Bytes32 txid) {
        return "F" + (channel.fundings.stream().map(OutPoint::txid).toList().indexOf(txid) + 1);
    }
}
