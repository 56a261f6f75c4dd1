package lnhub.node;

import akka.actor.typed.ActorSystem;
import com.zaxxer.hikari.HikariDataSource;
import java.net.InetSocketAddress;
import java.security.SecureRandom;
import java.sql.SQLException;
import java.util.List;
import java.util.concurrent.CompletionStage;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.Supplier;
import lnhub.actors.chain.Chain;
import lnhub.actors.chain.ChainView;
import lnhub.actors.chain.Wallet;
import lnhub.actors.node.NodeActors;
import lnhub.actors.node.NodeSettings;
import lnhub.actors.peer.PeerConnection;
import lnhub.actors.peer.Transport;
import lnhub.actors.services.ApiServices;
import lnhub.actors.services.NodeFacts;
import lnhub.actors.tower.TowerCalls;
import lnhub.actors.tower.TowerSettings;
import lnhub.actors.wallet.FeeReserveRule;
import lnhub.node.transport.LightningTransport;
import lnhub.protocol.crypto.PublicKey;
import lnhub.protocol.signer.NodeKeys;
import lnhub.protocol.signer.NodeSigner;
import lnhub.protocol.units.Bytes;
import lnhub.protocol.units.ChannelRef;

/** What a process gives its actors, and what it says of itself. The actors are put together in {@link NodeActors}. */
final class NodeAssembly {
    private static final String VERSION = "0.1.0";

    private final ActorSystem<?> system;
    private final NodeSettings settings;
    private final ChainView view;
    private final Wallet wallet;
    private final LightningTransport transport;
    private final NodeActors actors;

    NodeAssembly(ActorSystem<?> system, NodeSettings settings, ProcessKeys keys, NodeSigner nodeSigner,
            SecureRandom random, Chain chain, ChainView view, Wallet wallet, HikariDataSource tables,
            Function<Transport.Acceptor, LightningTransport> transports, Predicate<ChannelRef> lost,
            Consumer<Throwable> blind, BooleanSupplier mayBeReplaced, FeeReserveRule feeReserve) throws SQLException {
        this.system = system;
        this.settings = settings;
        this.view = view;
        this.wallet = wallet;
        this.transport = transports.apply(connection -> accept(connection));
        this.actors = new NodeActors(system, settings, keys.hub(), keys.signers(), nodeSigner, new NodeActors.Outside(
                chain, view, wallet, transport, tables, random, lost, blind, mayBeReplaced, feeReserve));
        wallet.feeReserve(() -> feeReserve.sat(actors.directory(), 0));
    }

    /** No connection comes before the transport listens or dials, which it does only once this is built. */
    private Transport.Inbound accept(PeerConnection connection) {
        return actors.accept(connection);
    }

    Transport transport() {
        return transport;
    }

    ActorSystem<?> system() {
        return system;
    }

    ChainView view() {
        return view;
    }

    Wallet wallet() {
        return wallet;
    }

    NodeActors actors() {
        return actors;
    }

    TowerCalls startWatchtowers(TowerSettings towers, String process) throws SQLException {
        return actors.startWatchtowers(towers, transport::dialAs, process);
    }

    ApiServices apiServices(String network, InetSocketAddress lightning, Supplier<Bytes> keptBackup,
            Supplier<CompletionStage<Void>> stop) {
        PublicKey nodeId = actors.nodeId();
        List<String> hosts = settings.addresses().isEmpty() ? List.of(NodeFile.text(lightning)) : settings.addresses();
        return actors.apiServices(new NodeFacts(nodeId, VERSION, settings.network(), network, settings.chainHash(),
                hosts.stream().map(host -> nodeId + "@" + host).toList(), actors.features(), settings.channels(),
                settings.clock()), keptBackup, stop);
    }
}
