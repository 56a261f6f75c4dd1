package lnhub.node.signersetup;

import java.io.IOException;
import java.sql.SQLException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Gatherers;
import lnhub.node.config.SignerProcessConfig;
import lnhub.node.signer.chain.SignerBitcoind;
import lnhub.node.signer.store.Lease;
import lnhub.node.signer.store.SignerStore;
import lnhub.protocol.channel.Live;
import lnhub.protocol.claims.RevokedHtlc;
import lnhub.protocol.signer.ChannelPublicKeys;
import lnhub.protocol.signer.LocalChannelSigner;
import lnhub.protocol.signer.NodeKeys;
import lnhub.protocol.signer.rules.Outcome;
import lnhub.protocol.signer.rules.Row;
import lnhub.protocol.signer.rules.Rules;
import lnhub.protocol.signer.rules.SignerContext;
import lnhub.protocol.signer.rules.SignerPolicy;
import lnhub.protocol.signer.rules.SignerState;
import lnhub.protocol.transactions.OutPoint;
import lnhub.protocol.transactions.TransactionOutput;
import lnhub.protocol.units.Bytes;
import lnhub.protocol.units.ChannelRef;

/** Turns a stopped node's channels into the signer's rows, and writes them into the signer's database. */
public record AdoptedState(SignerProcessConfig config, NodeKeys keys) {

    private static final int ROWS_PER_COMMIT = 256;
    private static final Duration LEASE_POLL = Duration.ofMillis(200);

    /** Repeating it adds what is missing. @return how many channels are live */
    int copy(StoppedNode node, SignerBitcoind bitcoind) throws IOException, SQLException, InterruptedException {
        StoppedNode.Channels channels = node.channels();
        List<Live> adopted = channels.live().stream().filter(channel -> !channel.isLost()).toList();
        Row.Tip tip = AdoptionTip.of(adopted, bitcoind, config.buriedDepth());
        SignerState state = state(channels);
        state.apply(List.of(node.walletIndexes(keys)));
        try (SignerStore store = open()) {
            requireFresh(store.peek(), state);
            acquire(store);
            requireFresh(store.load(), state);
            for (Live channel : adopted) {
                node.revokedHtlcs(channel, store::commit);
            }
            commit(store, state);
            store.commit(List.of(tip));
            store.release();
        }
        return channels.live().size();
    }

    /** For load tests, which make channels past the hub: these are buried, and have no revoked commitment. */
    public void addUnused(List<? extends Live> channels) throws IOException, SQLException, InterruptedException {
        SignerState state = state(new StoppedNode.Channels(List.copyOf(channels), List.of()));
        try (SignerStore store = open()) {
            acquire(store);
            store.load();
            commit(store, state);
            store.release();
        }
    }

    private SignerStore open() throws SQLException {
        return new SignerStore(config.database(), keys.nodeKey().publicKey(), config.networkName(),
                new Lease(System::nanoTime));
    }

    private static void commit(SignerStore store, SignerState state) throws SQLException {
        for (List<Row> rows : state.rows().stream().gather(Gatherers.windowFixed(ROWS_PER_COMMIT)).toList()) {
            store.commit(rows);
        }
    }

    private SignerState state(StoppedNode.Channels channels) throws IOException {
        SignerState state = new SignerState();
        state.apply(channels.ended().stream().map(Row.Forgotten::new).toList());
        Outcome outcome = new Rules(state, new Context(config.policy(), keys)).adopt(channels.live());
        if (outcome.refusal().isPresent()) {
            throw new IOException(outcome.refusal().get().text());
        }
        state.apply(outcome.rows());
        return state;
    }

    /** Only an interrupted adoption of the same states may have written to it. */
    private void requireFresh(List<Row> stored, SignerState wanted) throws IOException {
        Set<Row> rows = Set.copyOf(wanted.rows());
        if (!stored.stream().allMatch(row -> row instanceof Row.Tip || rows.contains(row))) {
            throw new IOException("the signer's database " + config.database() + " has an earlier state of this node."
                    + " A signer on it could sign a revoked commitment: delete it with the old signer's folder, and"
                    + " adopt into a new folder and an empty database");
        }
    }

    /** An interrupted adoption has left its lease to expire. */
    private void acquire(SignerStore store) throws IOException, SQLException, InterruptedException {
        for (long left = Lease.TIMEOUT.multipliedBy(2).dividedBy(LEASE_POLL); !store.tryAcquire(); left--) {
            if (left == 0) {
                throw new IOException("a signer runs on the database " + config.database() + ": stop it");
            }
            Thread.sleep(LEASE_POLL);
        }
    }

    /** Adoption trusts the hub's states, and looks at neither the chain nor the time. */
    private record Context(SignerPolicy policy, NodeKeys roots) implements SignerContext {

        @Override
        public long nowMs() {
            return 0;
        }

        @Override
        public int feeratePerKw() {
            return 0;
        }

        @Override
        public boolean isWallet(Bytes script) {
            return false;
        }

        @Override
        public Optional<TransactionOutput> output(OutPoint outPoint) {
            return Optional.empty();
        }

        @Override
        public ChannelPublicKeys keys(ChannelRef channel) {
            return new LocalChannelSigner(roots.channelKeys(channel));
        }

        @Override
        public List<RevokedHtlc> revokedHtlcs(ChannelRef channel, long commitmentNumber) {
            return List.of();
        }
    }
}
