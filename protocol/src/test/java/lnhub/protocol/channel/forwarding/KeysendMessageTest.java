package lnhub.protocol.channel.forwarding;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import lnhub.protocol.channel.kit.Onions;
import lnhub.protocol.channel.kit.Pair;
import lnhub.protocol.channel.limits.ChannelPolicy;
import lnhub.protocol.crypto.Hashes;
import lnhub.protocol.crypto.PrivateKey;
import lnhub.protocol.onion.FailureMessage;
import lnhub.protocol.onion.OnionBuilder;
import lnhub.protocol.units.Bytes;
import org.junit.jupiter.api.Test;

/**
 * Operators write to each other by keysend with the text in record 34349334, which is even: lnd and LDK read past
 * all types from 65536 on. A payer with lnd avoids the whole node for invalid_onion_payload from the last hop.
 */
class KeysendMessageTest {
    private static final long AMOUNT_MSAT = 1_000_000;

    private final Pair pair = Pair.open();

    @Test
    void aMessageByKeysendIsRefusedWithoutBlamingTheNode() {
        long cltvExpiry = pair.alice.node.height + 200;
        Bytes known = Onions.last(pair.bob.node, AMOUNT_MSAT, cltvExpiry, 1).payload().encode();
        Bytes payload = Bytes.fromHex(known.toHex() + "fe020c2116" + "02" + "6869");
        Bytes onion = OnionBuilder.build(PrivateKey.wrap(Hashes.sha256("session 1".getBytes()).toArray()),
                List.of(pair.bob.node.id), List.of(payload), Onions.hash(1)).onion();
        pair.failures.put(1L, new FailureMessage.IncorrectOrUnknownPaymentDetails(AMOUNT_MSAT, pair.bob.node.height));
        pair.offer(pair.alice, 1, AMOUNT_MSAT, cltvExpiry, onion);
        pair.exchange();
        assertThat(pair.failure(1, pair.alice, AMOUNT_MSAT))
                .isInstanceOf(FailureMessage.IncorrectOrUnknownPaymentDetails.class);
    }

    /** The payee would have to record its refusal, and whoever sends it pays nothing. */
    @Test
    void oneWithTooFewBlocksDoesNotReachThePayee() {
        keysend(ChannelPolicy.LEAST_FINAL_BLOCKS - 1);
        assertThat(pair.failure(1, pair.alice, AMOUNT_MSAT))
                .isInstanceOf(FailureMessage.IncorrectOrUnknownPaymentDetails.class);
    }

    /** The payee reckons with the blocks that a silent chain may have, and would record that refusal too. */
    @Test
    void norOneThatLacksOnlyBlocksThatMayHaveCome() {
        pair.bob.node.silentBlocks = 2;
        keysend(ChannelPolicy.LEAST_FINAL_BLOCKS + 1);
        assertThat(pair.bob.commitments().received().htlcs()).as("left to the payee").isEmpty();
        assertThat(pair.failure(1, pair.alice, AMOUNT_MSAT))
                .isEqualTo(new FailureMessage.IncorrectOrUnknownPaymentDetails(AMOUNT_MSAT, pair.bob.node.height));
    }

    @Test
    void oneThatHasThoseTooReachesHim() {
        pair.bob.node.silentBlocks = 2;
        keysend(ChannelPolicy.LEAST_FINAL_BLOCKS + 2);
        assertThat(pair.bob.commitments().received().htlcs()).as("left to the payee").hasSize(1);
    }

    private void keysend(int blocks) {
        long cltvExpiry = pair.bob.node.height + blocks;
        Bytes known = Onions.last(pair.bob.node, AMOUNT_MSAT, cltvExpiry, 1).payload().encode();
        Bytes payload = Bytes.fromHex(known.toHex() + "ff0000000146c6616c" + "20" + Onions.preimage(1).toHex());
        Bytes onion = OnionBuilder.build(PrivateKey.wrap(Hashes.sha256("session 1".getBytes()).toArray()),
                List.of(pair.bob.node.id), List.of(payload), Onions.hash(1)).onion();
        pair.hold = true;
        pair.offer(pair.alice, 1, AMOUNT_MSAT, cltvExpiry, onion);
        pair.exchange();
    }
}
