package lnhub.protocol.channel.kit;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Optional;
import java.util.function.Function;
import lnhub.protocol.channel.Closing;
import lnhub.protocol.channel.Command;
import lnhub.protocol.channel.Effect;
import lnhub.protocol.channel.NegotiatingClose;
import lnhub.protocol.channel.commitment.ChannelParams;
import lnhub.protocol.channel.commitment.Commitments;
import lnhub.protocol.channel.simulation.ForeignCloser;
import lnhub.protocol.claims.ChainTransaction;
import lnhub.protocol.crypto.Secp256k1;
import lnhub.protocol.transactions.ClosingTransaction;
import lnhub.protocol.transactions.CommitmentFormat;
import lnhub.protocol.wire.ChannelMessage;
import lnhub.protocol.wire.ChannelTlvs;
import lnhub.protocol.wire.ChannelTlvs.FeeRange;
import lnhub.protocol.wire.ClosingSigned;
import lnhub.protocol.wire.ErrorMessage;
import lnhub.protocol.wire.Message;
import lnhub.protocol.wire.TlvStream;

/**
 * A hub closes a channel with a {@link ForeignCloser}. Whatever is not about the fee is said by an end of ours, which
 * also has the keys.
 */
public final class ForeignClose {
    /** A minute, at the usual five seconds between two ticks; LDK closes alone after one to two. */
    private static final int MOST_TICKS = 12;
    private static final int MOST_MESSAGES = 400;

    public final End hub;
    public final ForeignCloser peer;
    private final Pair pair;
    private final End other;
    private final Deque<ClosingSigned> proposals = new ArrayDeque<>();
    public int connections = 1;
    public int ticks;
    public int messages;

    /**
     * @param hubFunds whether the hub is the funder, which has all that the fundee has not
     * @param fundeeSat what the fundee has
     * @param mempoolMinimum of the hub
     */
    public ForeignClose(boolean hubFunds, long fundeeSat, int mempoolMinimum, int hubsFeerate, int peersFeerate,
            Function<ForeignCloser.Facts, ForeignCloser> peer) {
        this(new Command.Close(), hubFunds, fundeeSat, mempoolMinimum, hubsFeerate, peersFeerate, peer);
    }

    /** @param close what the hub's operator wants */
    public ForeignClose(Command.Close close, boolean hubFunds, long fundeeSat, int mempoolMinimum, int hubsFeerate,
            int peersFeerate, Function<ForeignCloser.Facts, ForeignCloser> peer) {
        this.pair = Pair.copy(CommitmentFormat.ANCHORS, Pair.CAPACITY_SAT, fundeeSat * 1000);
        this.hub = hubFunds ? pair.alice : pair.bob;
        this.other = pair.peerOf(hub);
        hub.node.feeratePerKw = hubsFeerate;
        hub.node.mempoolMinimum = mempoolMinimum;
        hub.tell(close);
        while (!(hub.state() instanceof NegotiatingClose)) {
            pair.step();
        }
        int fullWeight = ClosingTransaction.weight(hub.node.closeScript(hub.ref), other.node.closeScript(other.ref));
        this.peer = peer.apply(new ForeignCloser.Facts(!hubFunds, peersFeerate, Pair.CAPACITY_SAT - fundeeSat,
                closing(0).weight(), fullWeight));
        carry();
        react(this.peer.connected());
    }

    /** Until both have the same transaction. */
    public ForeignClose run() {
        while (!(hub.state() instanceof Closing) || !proposals.isEmpty()) {
            step();
            assertThat(ticks).as("ticks").isLessThanOrEqualTo(MOST_TICKS);
            assertThat(messages).as("messages").isLessThan(MOST_MESSAGES);
        }
        assertThat(hub.wantsDisconnect).isFalse();
        assertThat(hub.sent(ErrorMessage.class)).isEmpty();
        assertThat(hub.effects(Effect.PublishTx.class)).hasSize(1);
        ChainTransaction agreed = ChainTransaction.parse(((Closing) hub.state()).transaction());
        assertThat(agreed.txid()).as("what the peer has").isEqualTo(closing(peer.lastSat).txid());
        assertThat(hub.sent(ClosingSigned.class).getLast().feeSat()).as("signed by us").isEqualTo(peer.lastSat);
        return this;
    }

    /** The hub's next closing_signed arrives, or some seconds pass. */
    public void step() {
        if (proposals.isEmpty()) {
            ticks++;
            hub.tell(new Command.PayDebts());
        } else {
            ClosingSigned message = proposals.remove();
            assertThat(Secp256k1.verify(closing(message.feeSat()).sighash(), message.signature(),
                    other.commitments().funding().remoteKey())).isTrue();
            react(peer.hears(message.feeSat(), ChannelTlvs.feeRange(message.tlvs()).orElseThrow()));
        }
        carry();
    }

    private void react(ForeignCloser.Reaction reaction) {
        switch (reaction) {
            case ForeignCloser.Reaction.SaysNothing nothing -> { }
            case ForeignCloser.Reaction.Proposes proposes -> {
                messages++;
                hub.tell(new Command.FromPeer(signed(proposes.feeSat(), proposes.range())));
            }
            case ForeignCloser.Reaction.Warns warns -> hub.tell(new Command.PeerWarning(warns.text()));
            case ForeignCloser.Reaction.HangsUp hangsUp -> {
                hangsUp.text().ifPresent(text -> hub.tell(new Command.PeerWarning(text)));
                reconnect();
            }
            case ForeignCloser.Reaction.ClosesAlone alone -> throw new AssertionError(alone.why());
        }
    }

    private void reconnect() {
        connections++;
        pair.disconnect();
        proposals.clear();
        pair.connect();
        carry();
        react(peer.connected());
    }

    /** All but closing_signed: the hub's are for the foreign peer, the other end's for nobody. */
    private void carry() {
        while (!hub.wire.isEmpty() || !other.wire.isEmpty()) {
            while (!hub.wire.isEmpty()) {
                Message message = End.decode(hub.wire.remove());
                if (message instanceof ClosingSigned proposal) {
                    proposals.add(proposal);
                } else if (message instanceof ChannelMessage) {
                    other.receive(message);
                }
            }
            while (!other.wire.isEmpty()) {
                Message message = End.decode(other.wire.remove());
                if (!(message instanceof ClosingSigned)) {
                    hub.receive(message);
                }
            }
        }
    }

    private ClosingSigned signed(long feeSat, Optional<FeeRange> range) {
        return new ClosingSigned(other.commitments().params().channelId(), feeSat,
                Signed.closing(other, closing(feeSat)),
                range.map(ChannelTlvs::ofFeeRange).orElse(TlvStream.EMPTY));
    }

    /** As the peer builds it. */
    private ClosingTransaction closing(long feeSat) {
        Commitments commitments = other.commitments();
        ChannelParams params = commitments.params();
        return ClosingTransaction.build(commitments.funding().outPoint(), commitments.funding().capacitySat(),
                commitments.funding().localKey(), commitments.funding().remoteKey(), params.funder(),
                other.node.closeScript(other.ref), hub.node.closeScript(hub.ref), commitments.localMsat() / 1000,
                commitments.remoteMsat() / 1000, feeSat, params.local().dustLimitSat());
    }
}
