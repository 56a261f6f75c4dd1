package lnhub.protocol.channel;

import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import lnhub.protocol.channel.candidates.PendingSplice;
import lnhub.protocol.channel.candidates.Splices;
import lnhub.protocol.channel.commitment.Assignment;
import lnhub.protocol.channel.commitment.ChannelParams;
import lnhub.protocol.channel.commitment.Commitments;
import lnhub.protocol.channel.commitment.Funding;
import lnhub.protocol.channel.commitment.Htlc;
import lnhub.protocol.channel.commitment.Tally;
import lnhub.protocol.channel.commitment.View;
import lnhub.protocol.transactions.ShutdownScript;
import lnhub.protocol.units.Bytes;
import lnhub.protocol.units.ShortChannelId;

/**
 * What every state has in which money is at stake.
 *
 * @param remoteReady whether the peer has sent channel_ready
 * @param localShutdown the script of our shutdown, once we want to close; the peer may not have been told yet
 * @param remoteShutdown the script of the peer's shutdown, once received
 * @param openedAtHeight block height when the channel was made
 * @param highestClosingPerKw the most that the operator lets a mutual close pay
 * @param chosenClosingPerKw what the operator wants it to pay
 * @param localShutdownFirst whether we wanted to close before the peer did; empty while neither does, and where a
 *     snapshot is too old to tell
 * @param untrustedImport whether it was imported from lnd, perhaps from an old copy, and neither the peer's
 *     channel_reestablish nor the operator has vouched for it yet. No commitment of ours is published meanwhile
 */
public record Funded(Commitments commitments, Debts debts, boolean remoteReady, Optional<ShortChannelId> remoteAlias,
        Optional<Bytes> localShutdown, Optional<Bytes> remoteShutdown, int openedAtHeight,
        OptionalInt highestClosingPerKw, OptionalInt chosenClosingPerKw, Optional<Boolean> localShutdownFirst,
        boolean untrustedImport, Splices splices) {
    /** So many blocks deep a block's reward can be spent (Bitcoin's consensus rules). */
    public static final int COINBASE_MATURITY = 100;

    public Funded {
        if (localShutdownFirst.isEmpty() && localShutdown.isPresent() != remoteShutdown.isPresent()) {
            localShutdownFirst = Optional.of(localShutdown.isPresent());
        }
    }

    /** Where a mutual close pays us. */
    public Bytes deliveryScript() {
        return localShutdown.or(params().local()::upfrontShutdownScript).orElse(params().closeScript());
    }

    /** A peer fails a channel whose shutdown has another script than it may (BOLT 2, "Closing Initiation"). */
    public Optional<String> whyNotDeliveredTo(Bytes script) {
        if (script.equals(deliveryScript())) {
            return Optional.empty();
        }
        if (localShutdown.isPresent()) {
            return Optional.of("the channel is being closed to another address already");
        }
        if (params().local().upfrontShutdownScript().isPresent()) {
            return Optional.of("the channel was opened with an upfront shutdown script, and can be closed only to that"
                    + " address: leave the delivery address out");
        }
        return ShutdownScript.isAcceptable(script, params().anySegwit()) ? Optional.empty()
                : Optional.of("the delivery address must be P2WPKH or P2WSH, or taproot where the peer has"
                        + " option_shutdown_anysegwit");
    }

    public ChannelParams params() {
        return commitments.params();
    }

    public Funding funding() {
        return commitments.funding();
    }

    /** See {@link Funding#transaction} and {@link #missingTx}. */
    public Optional<Bytes> fundingTx() {
        return funding().transaction();
    }

    public Optional<ShortChannelId> shortChannelId() {
        return funding().shortChannelId();
    }

    public Funded with(Commitments commitments) {
        return new Funded(commitments, debts, remoteReady, remoteAlias, localShutdown, remoteShutdown, openedAtHeight,
                highestClosingPerKw, chosenClosingPerKw, localShutdownFirst, untrustedImport, splices);
    }

    Funded shown() {
        return with(commitments.withoutOnions()).with(debts.shown()).with(splices.shown());
    }

    /** The peer's HTLCs that pay this node, and that their invoice has not answered. */
    public List<Htlc.Received> awaitingPayee() {
        return commitments.received().htlcs().stream().filter(htlc -> htlc.isUndecided()
                && htlc.assignment().orElse(null) instanceof Assignment.ToPayee).toList();
    }

    public Funded with(Debts debts) {
        return new Funded(commitments, debts, remoteReady, remoteAlias, localShutdown, remoteShutdown, openedAtHeight,
                highestClosingPerKw, chosenClosingPerKw, localShutdownFirst, untrustedImport, splices);
    }

    Funded with(Splices next) {
        return new Funded(commitments, debts, remoteReady, remoteAlias, localShutdown, remoteShutdown, openedAtHeight,
                highestClosingPerKw, chosenClosingPerKw, localShutdownFirst, untrustedImport, next);
    }

    /** Whether the output that the channel runs on is not deep in the chain, as after a reorganisation. */
    public boolean isUnfunded(Link link) {
        return link.chain().unfunded() || splices.pending().filter(PendingSplice::isUndone).isPresent();
    }

    /** Our funding transaction while it is not deep: not yet, or after a reorganisation not any more. */
    public Optional<Bytes> missingTx(Link link) {
        return fundingTx().filter(tx -> shortChannelId().isEmpty() || isUnfunded(link));
    }

    /** Nobody else may have it: a mempool can lose what a block has given back. */
    public Effect.Unbinding[] publishMissing(Link link) {
        return missingTx(link).map(Effect.PublishAgain::new).stream().toArray(Effect.Unbinding[]::new);
    }

    Funded confirmed(ShortChannelId id) {
        return with(commitments.with(funding().confirmed(id)));
    }

    Funded remoteReady(Event.ChannelReadyReceived event) {
        return new Funded(commitments.withRemoteNextPoint(event.nextPoint()), debts, true, event.alias(), localShutdown,
                remoteShutdown, openedAtHeight, highestClosingPerKw, chosenClosingPerKw, localShutdownFirst,
                untrustedImport, splices);
    }

    Funded aliased(ShortChannelId alias) {
        return new Funded(commitments, debts, remoteReady, Optional.of(alias), localShutdown, remoteShutdown,
                openedAtHeight, highestClosingPerKw, chosenClosingPerKw, localShutdownFirst, untrustedImport, splices);
    }

    Funded importTrusted() {
        return new Funded(commitments, debts, remoteReady, remoteAlias, localShutdown, remoteShutdown, openedAtHeight,
                highestClosingPerKw, chosenClosingPerKw, localShutdownFirst, false, splices);
    }

    public Funded announced(Event.AnnouncementSigned half) {
        return with(commitments.with(
                funding().announced(new Funding.Announcement(half.nodeSignature(), half.bitcoinSignature()))));
    }

    public Funded shutdownDecided(Event.ShutdownDecided decided) {
        return new Funded(commitments, debts, remoteReady, remoteAlias, Optional.of(decided.script()), remoteShutdown,
                openedAtHeight, decided.highestPerKw(), decided.chosenPerKw(), localShutdownFirst, untrustedImport,
                splices);
    }

    public Funded shutdownReceived(Bytes script) {
        return new Funded(commitments, debts, remoteReady, remoteAlias, localShutdown, Optional.of(script),
                openedAtHeight, highestClosingPerKw, chosenClosingPerKw, localShutdownFirst, untrustedImport, splices);
    }

    /**
     * A fundee has nothing but the peer's word that there will be a funding transaction. Not so with zero-conf: the
     * operator takes that word, and the channel counts as funded.
     */
    public boolean awaitsFunding() {
        return !params().funder() && !localReady();
    }

    /** Whether we have sent channel_ready. */
    public boolean localReady() {
        return shortChannelId().isPresent() || params().zeroConf();
    }

    /** What the node calls it once it is ready: its alias, until it has a short channel id. */
    public Optional<ShortChannelId> routingId() {
        return shortChannelId().isEmpty() && params().zeroConf() ? Optional.of(params().alias()) : shortChannelId();
    }

    /** Whether it is a zero-conf channel whose funding is not deep yet. */
    public boolean isOnTrust() {
        return params().zeroConf() && shortChannelId().isEmpty();
    }

    /** The same, and the funding is the peer's. Our own is never given up: it may confirm at any time. */
    public boolean trustsFunder() {
        return isOnTrust() && !params().funder();
    }

    /** How long a funding may take to get deep. Where something was pushed to us, also one that is a reward. */
    public int awaitedDepth() {
        return Math.max(params().minimumDepth(), commitments.localMsat() == 0 ? 0 : COINBASE_MATURITY);
    }

    /** Whether our money comes with a transaction that this channel does not have, and that no block has yet. */
    public boolean awaitsPublication() {
        return params().funder() && fundingTx().isEmpty() && shortChannelId().isEmpty();
    }

    /** No mutual close is signed before this holds. Only an HTLC of ours that is proposed already can follow. */
    public boolean maySignClose() {
        return localShutdown.isPresent() && remoteShutdown.isPresent() && !commitments.hasHtlcs()
                && splices.unlocked().isEmpty();
    }

    /** What a mutual close pays us, or the peer, before its fee. Meaningful once {@link #maySignClose} holds. */
    public long finalMsat(boolean local) {
        Tally last = Tally.of(commitments, View.REMOTE_SIGNED, List.of());
        return local ? last.toOtherMsat() : last.toHolderMsat();
    }

    public boolean isShuttingDown() {
        return localShutdown.isPresent() || remoteShutdown.isPresent();
    }
}
