package lnhub.actors.rpc;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.BitSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import lnhub.actors.api.Refused.Code;
import lnhub.actors.forward.HtlcEvent;
import lnhub.actors.forward.HtlcEvent.What;
import lnhub.actors.rpc.TransactionQueries.Listed;
import lnhub.persistence.tables.WalletTransactions;
import lnhub.protocol.channel.ChannelState;
import lnhub.protocol.channel.Command;
import lnhub.protocol.channel.Event;
import lnhub.protocol.channel.Offer;
import lnhub.protocol.channel.commitment.Assignment;
import lnhub.protocol.channel.commitment.Origin;
import lnhub.protocol.channel.commitment.Settlement;
import lnhub.protocol.channel.commitment.Update;
import lnhub.protocol.crypto.PrivateKey;
import lnhub.protocol.onion.FailureMessage;
import lnhub.protocol.onion.FailureOnion;
import lnhub.protocol.onion.HopPayload;
import lnhub.protocol.onion.OnionBuilder;
import lnhub.protocol.units.Bytes;
import lnhub.protocol.units.Bytes32;
import lnhub.protocol.units.ChannelRef;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** What is told of money on its way. */
@Timeout(120)
class MoneyNewsTest extends HubFixture {
    private static final Bytes UNREADABLE = Bytes.wrap(new byte[1366]);
    private static final Origin.Forwarded FROM = new Origin.Forwarded(TestStates.ref(1), 0);
    private static final HtlcEvent.Htlc IN = new HtlcEvent.Htlc(TestStates.id(1), 0, 30_001_000, 700);
    private static final HtlcEvent.Htlc OUT = new HtlcEvent.Htlc(TestStates.id(2), 0, 30_000_000, 700);

    // --- HTLCs ---

    private static HtlcEvent event(Optional<HtlcEvent.Htlc> in, Optional<HtlcEvent.Htlc> out, What what) {
        return new HtlcEvent(in, out, what, TestHub.RECORDED_MS);
    }

    /** Nothing goes to who has not asked for it yet. */
    private RecordedUpdates<HtlcEvent> follow() throws InterruptedException {
        RecordedUpdates<HtlcEvent> events = new RecordedUpdates<>();
        hub.history.htlcs(events);
        events.expect(HtlcEvent.SUBSCRIBED);
        return events;
    }

    private ChannelState incoming(Bytes onion) {
        return hub.show(1, TestStates.withForward(TestStates.normal(1), 30_001_000, onion));
    }

    @Test
    void aForwardIsToldFromItsOfferToItsEnd() throws Exception {
        RecordedUpdates<HtlcEvent> events = follow();
        ChannelState from = hub.record(1, incoming(UNREADABLE), TestStates.assigned(2));
        ChannelState to = hub.record(2, TestStates.normal(2), TestStates.sent(new Update.Add(0, 30_000_000,
                TestStates.HASH, 700, Bytes.EMPTY, Optional.of(FROM))));
        to = to.apply(TestStates.revoked(0)).apply(TestStates.received());
        Settlement paid = new Settlement.Fulfilled(TestStates.PREIMAGE);
        hub.record(2, to, TestStates.received(new Update.Remove(0, paid)));
        from = hub.record(1, from, TestStates.sent(new Update.Remove(0, paid))).apply(TestStates.revoked(1));
        hub.record(1, from, TestStates.received());
        events.expect(event(Optional.of(IN), Optional.of(OUT), new What.Offered()),
                event(Optional.of(IN), Optional.of(OUT), new What.Settled(TestStates.PREIMAGE)),
                event(Optional.of(IN), Optional.empty(), new What.Ended(true, false)));
    }

    /** Another process may have the incoming channel: what it has told is remembered. */
    @Test
    void aForwardThatFailsFurtherOnIsToldOnce() throws Exception {
        RecordedUpdates<HtlcEvent> events = follow();
        ChannelState from = hub.record(1, incoming(UNREADABLE), TestStates.assigned(2));
        hub.channels.left(TestStates.ref(1));
        ChannelState to = hub.record(2, TestStates.withOutgoing(TestStates.normal(2), 30_000_000, FROM),
                TestStates.received(new Update.Remove(0, new Settlement.Failed(Bytes.EMPTY)))).apply(TestStates.sent());
        hub.record(2, to, TestStates.revoked(1));
        hub.record(1, from, TestStates.sent(new Update.Remove(0, new Settlement.Failed(Bytes.EMPTY))));
        events.expect(event(Optional.of(IN), Optional.of(OUT), new What.Failed()));
        hub.record(3, TestStates.normal(3), TestStates.sent(new Update.Add(0, 1_000, TestStates.HASH, 700, Bytes.EMPTY,
                Optional.of(new Origin.Forwarded(new ChannelRef(TestStates.HASH), 7)))));
        refuse(2, new FailureMessage.UnknownNextPeer());
        assertThat(events.next(HtlcEvent.class).what()).as("nothing of an offer whose incoming amount is not known")
                .isInstanceOf(What.Refused.class);
    }

    /** A payment of our own finds no room in a channel. */
    private void refuse(int n, FailureMessage failure) {
        Origin.Local payment = new Origin.Local(TestStates.HASH, 1);
        hub.record(n, TestStates.normal(n), new Command.OfferHtlc(new Offer(payment, 0, 7_000, TestStates.HASH, 650,
                Bytes.EMPTY)), new Event.LocalRefused(payment, failure.encode()));
    }

    @Test
    void whatThisNodeRefusesIsToldWithItsReason() throws Exception {
        RecordedUpdates<HtlcEvent> events = follow();
        HopPayload next = new HopPayload.Forward(TestStates.id(9), 30_000_000, 660);
        HopPayload last = new HopPayload.Final(30_000_000, 660, Optional.of(TestStates.HASH), 30_000_000,
                Optional.empty(), Map.of());
        var onion = OnionBuilder.build(PrivateKey.wrap(TestStates.bytes32(5).toArray()),
                List.of(TestStates.NODE, TestStates.PEER), List.of(next.encode(), last.encode()), TestStates.HASH);
        Bytes32 secret = onion.sharedSecrets().getFirst();
        FailureMessage failure = new FailureMessage.UnknownNextPeer();
        Event refusal = new Event.SettlementRecorded(0, new Settlement.Failed(FailureOnion.create(secret, failure)));
        ChannelState after = hub.record(1, incoming(onion.onion()), refusal);
        hub.record(1, after, TestStates.sent(new Update.Remove(0, new Settlement.Failed(Bytes.EMPTY))));
        events.expect(event(Optional.of(IN), Optional.of(new HtlcEvent.Htlc(TestStates.id(9), 0, 30_000_000, 660)),
                new What.Refused(failure.code())));
        refuse(2, failure);
        events.expect(event(Optional.empty(), Optional.of(new HtlcEvent.Htlc(TestStates.id(2), 0, 7_000, 650)),
                new What.Refused(failure.code())));
    }

    @Test
    void aPaymentToThisNodeIsToldByItsChannel() throws Exception {
        RecordedUpdates<HtlcEvent> events = follow();
        ChannelState from = hub.record(1, incoming(UNREADABLE),
                new Event.ForwardAssigned(0, new Assignment.ToPayee(TestStates.HASH)));
        hub.record(1, from, TestStates.sent(new Update.Remove(0, new Settlement.Fulfilled(TestStates.PREIMAGE))));
        events.expect(event(Optional.of(IN), Optional.empty(), new What.Settled(TestStates.PREIMAGE)));
    }

    // --- transactions ---

    @Test
    void theWalletsTransactionsAreToldOnceTheyAreInTheTable() throws Exception {
        RecordedUpdates<Listed> refused = new RecordedUpdates<>();
        hub.transactionQueries.subscribe(refused);
        refused.expectRefused(Code.FAILED_PRECONDITION, "listtransactions");
        WalletTransactions table = hub.tables.transactions();
        table.begin();
        RecordedUpdates<Listed> updates = new RecordedUpdates<>();
        var following = hub.transactionQueries.subscribe(updates);
        for (int height : List.of(0, FakeChain.HEIGHT - 1)) {
            assertThat(table.put(new WalletTransactions.Row(TestStates.HASH, height, TestStates.bytes32(height % 99),
                    1_000, 500, 0, false, new BitSet(), new BitSet(), Bytes.EMPTY))).isTrue();
            hub.feeds.transactions().tell(TestStates.HASH);
            assertThat(updates.next(Listed.class)).satisfies(told -> {
                assertThat(told.row().txid()).isEqualTo(TestStates.HASH);
                assertThat(told.confirmations()).isEqualTo(height == 0 ? 0 : 2);
            });
        }
        following.cancel();
        assertThat(hub.feeds.transactions().isWanted()).isFalse();
    }
}
