package lnhub.protocol.channel.fsm;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Optional;
import java.util.function.UnaryOperator;
import lnhub.protocol.channel.Closing;
import lnhub.protocol.channel.Command;
import lnhub.protocol.channel.Effect;
import lnhub.protocol.channel.Event;
import lnhub.protocol.channel.Link;
import lnhub.protocol.channel.Normal;
import lnhub.protocol.channel.OnChain;
import lnhub.protocol.channel.commitment.Settlement;
import lnhub.protocol.channel.kit.End;
import lnhub.protocol.channel.kit.Expect;
import lnhub.protocol.channel.kit.Onions;
import lnhub.protocol.channel.kit.Pair;
import lnhub.protocol.channel.kit.Records;
import lnhub.protocol.channel.kit.TestNode;
import lnhub.protocol.channel.opening.Readiness;
import lnhub.protocol.crypto.Hashes;
import lnhub.protocol.crypto.PrivateKey;
import lnhub.protocol.crypto.Signature;
import lnhub.protocol.onion.BuiltOnion;
import lnhub.protocol.onion.FailureMessage;
import lnhub.protocol.onion.FailureOnion;
import lnhub.protocol.onion.OnionBuilder;
import lnhub.protocol.transactions.CommitmentFormat;
import lnhub.protocol.units.Bytes;
import lnhub.protocol.units.ShortChannelId;
import lnhub.protocol.wire.AcceptChannel;
import lnhub.protocol.wire.Accountable;
import lnhub.protocol.wire.AnnouncementSignatures;
import lnhub.protocol.wire.ChannelReady;
import lnhub.protocol.wire.ChannelTlvs;
import lnhub.protocol.wire.MalformedMessage;
import lnhub.protocol.wire.Message;
import lnhub.protocol.wire.MessageCodec;
import lnhub.protocol.wire.Shutdown;
import lnhub.protocol.wire.TlvStream;
import lnhub.protocol.wire.UpdateAddHtlc;
import lnhub.protocol.wire.UpdateFailMalformedHtlc;
import lnhub.protocol.wire.Warning;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** What other implementations do that the BOLTs do not say, or forbid: no healthy channel ends for it. */
class PeerHabitsTest {
    private final Pair pair = Pair.open();

    // --- messages that come early ---

    private static Pair funded() {
        Pair pair = new Pair();
        pair.negotiate(CommitmentFormat.ANCHORS, Pair.CAPACITY_SAT, Pair.CAPACITY_SAT * 500, UnaryOperator.identity());
        pair.exchange();
        pair.fund();
        pair.exchange();
        return pair;
    }

    /** A pending channel: lnd reconnects, says channel_ready, and channel_reestablish only once it has ours. */
    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void lndSendsChannelReadyBeforeChannelReestablish(boolean deepBefore) {
        Pair pending = funded();
        if (deepBefore) {
            pending.alice.tell(new Command.FundingDeep(pending.scid));
        }
        pending.disconnect();
        pending.connect();
        Message reestablish = End.decode(pending.bob.wire.remove());
        pending.alice.wire.clear();
        pending.bob.tell(new Command.FundingDeep(pending.scid));
        ChannelReady ready = Readiness.channelReady(pending.bob.commitments().params(), Link.DOWN,
                pending.bob.node.signer(pending.bob.ref));
        pending.alice.receive(ready);
        if (!deepBefore) {
            assertThat(pending.alice.wire).isEmpty();
            pending.alice.tell(new Command.FundingDeep(pending.scid));
        }
        assertThat(End.decode(pending.alice.wire.remove())).isInstanceOf(ChannelReady.class);
        assertThat(pending.alice.state()).isInstanceOf(Normal.class);
        assertThat(pending.alice.entity.link.isUp()).isFalse();
        pending.alice.receive(reestablish);
        assertThat(pending.alice.entity.link.isUp()).isTrue();
        assertThat(pending.alice.sent(Warning.class)).isEmpty();
        pending.reconnect();
        Expect.healthy(pending);
    }

    /** Nobody could pay through the channel for as long as the connection lasts. */
    @Test
    void lndSometimesSaysNothingAfterThatChannelReady() {
        Pair pending = funded();
        pending.disconnect();
        pending.connect();
        pending.alice.tell(new Command.FundingDeep(pending.scid));
        pending.alice.receive(Readiness.channelReady(pending.bob.commitments().params(), Link.DOWN,
                pending.bob.node.signer(pending.bob.ref)));
        pending.alice.tell(new Command.PayDebts());
        pending.alice.node.nowMs += 120_000;
        pending.alice.tell(new Command.PayDebts());
        assertThat(pending.alice.wantsDisconnect).isTrue();
    }

    @Test
    void lndRepeatsChannelReadyWithAnAliasBeforeChannelReestablish() {
        pair.disconnect();
        pair.connect();
        pair.alice.receive(Readiness.channelReady(pair.bob.commitments().params(), Link.DOWN,
                pair.bob.node.signer(pair.bob.ref)));
        pair.exchange();
        Expect.healthy(pair);
    }

    /** lnd before 0.18 does not repeat its shutdown, and goes on with HTLCs until it has ours. */
    @Test
    void aShutdownThatWasNotAnsweredIsAnsweredOverTheNextConnection() {
        Pair pair = Pair.open();
        pair.pay(pair.alice, 1, 1_000_000);
        pair.bob.tell(new Command.Close());
        pair.deliver(pair.bob);
        assertThat(pair.alice.sent(Shutdown.class)).as("it has something to sign before").isEmpty();
        pair.disconnect();
        pair.connect();
        pair.deliver(pair.bob);
        assertThat(pair.alice.sent(Shutdown.class)).hasSize(1);
    }

    @Test
    void coreLightningSendsItsHalfOfTheAnnouncementBeforeChannelReady() {
        Pair pending = funded();
        pending.alice.node.height = pending.scid.blockHeight() + 5;
        pending.bob.node.height = pending.alice.node.height;
        pending.bob.tell(new Command.FundingDeep(pending.scid));
        pending.alice.tell(new Command.FundingDeep(pending.scid));
        Message bobsReady = End.decode(pending.bob.wire.remove());
        pending.exchange();
        Message half = pending.bob.sent(AnnouncementSignatures.class).getFirst();
        Pair early = funded();
        early.alice.node.height = pending.alice.node.height;
        early.alice.receive(half);
        early.alice.tell(new Command.FundingDeep(early.scid));
        early.alice.receive(bobsReady);
        assertThat(early.alice.journal.has(Event.AnnouncementSigned.class)).isTrue();
        assertThat(early.alice.effects(Effect.AnnounceChannel.class)).hasSize(1);
        assertThat(early.alice.sent(Warning.class)).isEmpty();
    }

    @Test
    void aWrongHalfThatCameEarlyKeepsNoChannelFromOpening() {
        Pair pending = funded();
        pending.alice.receive(new AnnouncementSignatures(pending.alice.commitments().params().channelId(), pending.scid,
                Signature.wrap(new byte[Signature.SIZE]), Signature.wrap(new byte[Signature.SIZE]), TlvStream.EMPTY));
        pending.bob.tell(new Command.FundingDeep(pending.scid));
        pending.deliver(pending.bob);
        pending.alice.tell(new Command.FundingDeep(pending.scid));
        assertThat(pending.alice.state()).isInstanceOf(Normal.class);
        assertThat(pending.alice.wantsDisconnect).isFalse();
    }

    /** After an outage of our bitcoind its blocks come faster than a channel is told of them. */
    @Test
    void aHalfOfAPeerWhoseChainIsAheadIsAnsweredThoughOurBlocksComeAtOnce() {
        Pair pending = funded();
        int sixth = pending.scid.blockHeight() + 5;
        for (End end : List.of(pending.alice, pending.bob)) {
            end.node.height = sixth - 2;
            end.tell(new Command.FundingDeep(pending.scid));
        }
        pending.exchange();
        pending.bob.node.height = sixth;
        pending.bob.tell(new Command.NewBlock(sixth));
        pending.exchange();
        assertThat(pending.alice.journal.has(Event.AnnouncementSigned.class)).isTrue();
        pending.alice.node.height = sixth + 1;
        for (int height = sixth - 1; height <= sixth + 1; height++) {
            pending.alice.tell(new Command.NewBlock(height));
        }
        assertThat(pending.alice.sent(AnnouncementSignatures.class)).hasSize(1);
        assertThat(pending.alice.effects(Effect.AnnounceChannel.class)).hasSize(1);
    }

    /** After a reorganisation the funding is in another block, which the peer says at every connection. */
    @Test
    void coreLightningRenamesAChannelWhoseFundingHasMoved() {
        pair.reconnect();
        AnnouncementSignatures half = pair.alice.sent(AnnouncementSignatures.class).getLast();
        pair.bob.receive(Records.with(half, "shortChannelId", ShortChannelId.of(1_000, 7, 0)));
        assertThat(pair.bob.sent.getLast()).isInstanceOf(Warning.class);
        assertThat(pair.bob.wantsDisconnect).isFalse();
        Expect.healthy(pair);
    }

    // --- HTLCs ---

    /** Core Lightning sends on what is inside a blinded path to whoever comes next, and repeats it until it expires. */
    @Test
    void anHtlcInsideABlindedPathFailsAlone() {
        pair.pay(pair.alice, 1, 2_000_000);
        UpdateAddHtlc add = (UpdateAddHtlc) End.decode(pair.alice.wire.remove());
        pair.bob.receive(Records.with(add, "tlvs", ChannelTlvs.ofAdd(Optional.of(pair.alice.node.id), Accountable.NO)));
        pair.exchange();
        assertThat(pair.bob.sent(UpdateFailMalformedHtlc.class)).singleElement().satisfies(failed -> {
            assertThat(failed.failureCode()).isEqualTo(FailureMessage.INVALID_ONION_BLINDING);
            assertThat(failed.sha256OfOnion()).isEqualTo(Hashes.sha256(add.onion().toArray()));
        });
        assertThat(pair.outcomes.get(1L)).isInstanceOf(Settlement.FailedMalformed.class);
        Expect.healthy(pair);
    }

    /** A payee can name a path_key that is no key. The others look at it; Eclair would repeat it until it expires. */
    @ParameterizedTest
    @ValueSource(strings = {"00", "02", "05"})
    void eclairPassesOnAPathKeyThatIsNone(String start) throws MalformedMessage {
        pair.pay(pair.alice, 1, 2_000_000);
        UpdateAddHtlc add = (UpdateAddHtlc) End.decode(pair.alice.wire.remove());
        TlvStream pathKey = TlvStream.of(0, Bytes.fromHex(start + "ff".repeat(32)));
        pair.bob.receive(MessageCodec.decode(MessageCodec.encode(Records.with(add, "tlvs", pathKey))));
        pair.exchange();
        assertThat(pair.outcomes.get(1L)).isInstanceOf(Settlement.FailedMalformed.class);
        Expect.healthy(pair);
    }

    /** Any payee can name us as the first node of a blinded path, and lnd would avoid us for invalid_onion_payload. */
    @Test
    void anHtlcWhoseBlindedPathBeginsHereFailsAsSuch() {
        Bytes payload = Bytes.fromHex("0a0101" + "0c21" + Bytes.wrap(pair.alice.node.id.toArray()).toHex());
        BuiltOnion onion = OnionBuilder.build(PrivateKey.wrap(Onions.hash(9).toArray()),
                List.of(pair.bob.node.id, new TestNode(2).id), List.of(payload, payload), Onions.hash(1));
        pair.offer(pair.alice, 1, 2_000_000, pair.alice.node.height + 200, onion.onion());
        pair.exchange();
        Bytes reason = ((Settlement.Failed) pair.outcomes.get(1L)).reason();
        assertThat(FailureOnion.unwrap(onion.sharedSecrets(), reason).orElseThrow().failure())
                .isEqualTo(new FailureMessage.InvalidOnionBlinding(Hashes.sha256(onion.onion().toArray())));
    }

    @Test
    void anHtlcThatCrossesOurShutdownIsTakenIfItIsForUs() {
        pair.pay(pair.alice, 1, 2_000_000);
        pair.alice.sign();
        pair.bob.tell(new Command.Close());
        pair.exchange();
        assertThat(pair.outcomes.get(1L).isFulfilled()).isTrue();
        assertThat(pair.alice.state()).isInstanceOf(Closing.class);
    }

    /** Core Lightning has a dust limit of 546 satoshi and asks for a hundredth as reserve. */
    @Test
    void coreLightningAcceptsSmallChannelsWithAReserveBelowItsDustLimit() {
        Pair small = new Pair();
        small.negotiate(CommitmentFormat.ANCHORS, 40_000, 0, UnaryOperator.identity());
        AcceptChannel accept = (AcceptChannel) End.decode(small.bob.wire.remove());
        small.alice.receive(Records.with(Records.with(accept, "dustLimitSat", 546L), "channelReserveSat", 400L));
        assertThat(small.alice.effects(Effect.FundChannel.class)).hasSize(1);
    }

    /** What a peer has signed it repeats at every connection: in the end that costs this channel, not all of them. */
    @Test
    void whatIsRefusedAgainAndAgainClosesOneChannel() {
        UpdateAddHtlc wrong = withWrongId();
        for (int connection = 1; connection < 5; connection++) {
            pair.bob.receive(wrong);
            assertThat(pair.bob.wantsDisconnect).isTrue();
            pair.bob.wantsDisconnect = false;
            pair.reconnect();
        }
        pair.bob.receive(wrong);
        assertThat(pair.bob.wantsDisconnect).isFalse();
        assertThat(pair.bob.state()).isInstanceOf(OnChain.class);
    }

    private UpdateAddHtlc withWrongId() {
        return new UpdateAddHtlc(pair.bob.commitments().params().channelId(), 77, 1_000, Onions.hash(1), 1_100,
                Bytes.wrap(new byte[UpdateAddHtlc.ONION_SIZE]), TlvStream.EMPTY);
    }

    @Test
    void whatWasRefusedIsForgottenOnceTheChannelWorksAgain() {
        UpdateAddHtlc wrong = withWrongId();
        for (int i = 0; i < 7; i++) {
            pair.bob.receive(wrong);
            assertThat(pair.bob.wantsDisconnect).isTrue();
            pair.bob.wantsDisconnect = false;
            pair.reconnect();
            pair.pay(pair.alice, i, 1_000_000);
            pair.exchange();
        }
        Expect.healthy(pair);
    }

    /**
     * lnd from 0.18.4 on sends its first peer whatever records from 65536 on the payer has given
     * (first_hop_custom_records; lnwire/custom_records.go takes even types, too), signs the HTLC, and repeats it at
     * every connection. What cannot be decoded ends the connection (NoiseConnection.decode), with all channels.
     */
    @Test
    void anHtlcOfLndsWithARecordOfItsPayersIsTaken() throws MalformedMessage {
        pair.pay(pair.alice, 1, 2_000_000);
        UpdateAddHtlc add = (UpdateAddHtlc) End.decode(pair.alice.wire.remove());
        TlvStream records = TlvStream.of(65_536, Bytes.fromHex("01"));
        pair.bob.receive(MessageCodec.decode(MessageCodec.encode(Records.with(add, "tlvs", records))));
        pair.exchange();
        assertThat(pair.outcomes).containsKey(1L);
    }
}
