package lnhub.ops.metrics;

import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import java.util.function.IntSupplier;
import java.util.function.Supplier;
import lnhub.actors.chain.WalletBalance;
import lnhub.actors.directory.NodeMember;
import lnhub.actors.rpc.Figures;
import lnhub.actors.signer.RemoteSigner;
import lnhub.actors.tower.TowerCalls;
import lnhub.ops.page.DatabaseCheck;
import lnhub.protocol.channel.enforcement.PendingClaim;

/**
 * The queries of a scrape. None of them blocks.
 *
 * @param claims of the channels that this process hosts
 * @param mempoolMinimum in satoshis per 1,000 weight units
 */
public record MetricSources(Supplier<Figures> figures, Supplier<CompletionStage<List<PendingClaim>>> claims,
        IntSupplier mempoolMinimum, Supplier<CompletionStage<WalletBalance>> wallet,
        Supplier<CompletionStage<List<NodeMember>>> members, Supplier<CompletionStage<TowerCalls.Stats>> towers,
        Supplier<List<DatabaseCheck>> databaseChecks, Optional<RemoteSigner> signer) {
}
