package lnhub.actors.funding;

import akka.actor.typed.ActorSystem;
import java.sql.SQLException;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.stream.Collectors;
import lnhub.actors.Reconciler;
import lnhub.actors.chain.Wallet;
import lnhub.actors.chain.Wallet.FundedTransaction;
import lnhub.actors.directory.AllMembers;
import lnhub.actors.directory.DirectoryLog;
import lnhub.actors.directory.ShownChannel;
import lnhub.actors.directory.Tables;
import lnhub.actors.wakeup.MissingChannels;
import lnhub.protocol.channel.Live;
import lnhub.protocol.channel.commitment.ChannelParams;
import lnhub.protocol.transactions.OutPoint;
import lnhub.protocol.units.Bytes32;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A process may die after the wallet has locked coins for a channel, and before the channel has recorded anything; or
 * what should release them fails. Then nobody but this gives them back.
 */
public final class InterruptedOpenings {
    private static final Logger LOG = LoggerFactory.getLogger(InterruptedOpenings.class);

    private final Tables tables;
    private final AllMembers members;
    private final Wallet wallet;
    private volatile List<FundedTransaction> before = List.of();

    private InterruptedOpenings(Tables tables, AllMembers members, Wallet wallet) {
        this.tables = tables;
        this.members = members;
        this.wallet = wallet;
    }

    /**
     * Looks again and again, as long as the system lives.
     *
     * @param patience between two looks: in this time every process has recorded the channel that it has funded
     */
    public static void release(ActorSystem<?> system, Tables tables, AllMembers members, Wallet wallet,
            Duration patience) {
        Reconciler.every(system, patience, "release the UTXOs of interrupted openings",
                new InterruptedOpenings(tables, members, wallet)::look);
    }

    private CompletionStage<Void> look() {
        return wallet.unseen().thenCompose(now ->
                release(now.stream().filter(before::contains).toList()).thenRun(() -> before = now));
    }

    private CompletionStage<Void> release(List<FundedTransaction> old) {
        if (old.isEmpty()) {
            return CompletableFuture.completedFuture(null);
        }
        // The journal first: what gets its row meanwhile is then in one of the two.
        return tables.ask(() -> MissingChannels.latelyUnlisted(tables.directory())).thenCompose(unlisted ->
                members.channels().thenCompose(shown -> tables.ask(() -> unknown(old, unlisted, shown))))
                .thenAccept(unknown -> unknown.forEach(funding -> {
                    LOG.info("the coins of {} are free again: no channel knows of it", funding.txid().reversed());
                    wallet.release(funding.txid());
                }));
    }

    /** None while a channel is in the journal alone, as after an outage: nobody knows yet which is its funding. */
    private List<FundedTransaction> unknown(List<FundedTransaction> old, List<String> unlisted,
            List<ShownChannel> shown) throws SQLException {
        Set<String> there = shown.stream().map(channel -> channel.ref().toHex()).collect(Collectors.toSet());
        for (String id : unlisted) {
            if (!there.contains(id) && tables.directory().get(id).isEmpty()) {
                return List.of();
            }
        }
        Set<Bytes32> recorded = recorded(shown);
        return old.stream().filter(funding -> !recorded.contains(
                ChannelParams.channelId(new OutPoint(funding.txid(), funding.outputIndex())))).toList();
    }

    /** Without those that peers have opened: one who was asked to sign for the transaction can name its output. */
    private Set<Bytes32> recorded(List<ShownChannel> shown) throws SQLException {
        Map<String, Bytes32> ours = new HashMap<>();
        DirectoryLog.open(tables.directory()).forEach(row -> ours.put(row.entityId(), row.channelId()));
        for (ShownChannel channel : shown) {
            if (channel.state() instanceof Live live) {
                ChannelParams params = live.funded().params();
                ours.compute(channel.ref().toHex(), (id, listed) -> params.funder() ? params.channelId() : null);
            }
        }
        return Set.copyOf(ours.values());
    }
}
