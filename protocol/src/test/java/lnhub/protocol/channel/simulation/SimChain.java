package lnhub.protocol.channel.simulation;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import lnhub.protocol.channel.Command;
import lnhub.protocol.channel.Effect;
import lnhub.protocol.channel.Live;
import lnhub.protocol.channel.Publication;
import lnhub.protocol.channel.kit.Ledgerbook;
import lnhub.protocol.channel.kit.SimLedger;
import lnhub.protocol.channel.kit.TestNode;
import lnhub.protocol.channel.kit.TestSweeper;
import lnhub.protocol.claims.ChainTransaction;
import lnhub.protocol.claims.FeeInput;
import lnhub.protocol.claims.RevokedHtlc;
import lnhub.protocol.transactions.FundingScript;
import lnhub.protocol.transactions.OutPoint;
import lnhub.protocol.units.Bytes;
import lnhub.protocol.units.Bytes32;
import lnhub.protocol.units.ChannelRef;

/** The chain of a simulation with every node's watcher, wallet and store of revoked HTLCs. */
public final class SimChain {
    private static final long COIN_SAT = 300_000;
    private static final int COINS = 25;
    private static final long ONLY_COIN_SAT = 20_000;

    private record Block(int height, List<Bytes> transactions) {
    }

    public final SimLedger ledger = new SimLedger(TestNode.HEIGHT);
    public final Ledgerbook book = new Ledgerbook();
    private final Map<ChannelRef, Set<OutPoint>> watched = new HashMap<>();
    private final Map<ChannelRef, List<RevokedHtlc>> revoked = new HashMap<>();
    private final Map<TestNode, TestSweeper> sweepers = new HashMap<>();
    /** Blocks that a channel has not heard of yet. */
    private final Map<ChannelRef, List<Block>> unheard = new HashMap<>();
    /** Told of a close amid several blocks: as in a hub, those after it wait until its outputs are asked for. */
    private final Set<ChannelRef> mustAsk = new HashSet<>();

    public void open(Live channel) {
        Bytes script = FundingScript.scriptPubkey(channel.funded().funding().localKey(),
                channel.funded().funding().remoteKey());
        ledger.add(channel.funded().funding().outPoint(), script, channel.funded().funding().capacitySat());
        book.funding(channel.funded().funding().outPoint(), channel.funded().funding().capacitySat());
    }

    /** What is left of a wallet's coins returns to it. */
    void earn(TestNode node, Weather weather) {
        boolean poor = weather == Weather.POOR;
        earn(node, poor ? 1 : COINS, poor ? ONLY_COIN_SAT : COIN_SAT);
    }

    public void earn(TestNode node, int coins, long coinSat) {
        Bytes script = node.coinScript();
        node.walletScript = Optional.of(script);
        sweepers.putIfAbsent(node, new TestSweeper(ledger, () -> utxos(node)));
        for (OutPoint outPoint : ledger.pay(script, coinSat, coins)) {
            book.paid(outPoint, coinSat, script);
        }
    }

    public TestSweeper sweeper(TestNode node) {
        return sweepers.get(node);
    }

    /** What blocks have for the node's wallet. */
    public List<FeeInput> utxos(TestNode node) {
        return book.unspentSat(node.coinScript()).entrySet().stream()
                .map(utxo -> new FeeInput(utxo.getKey(), utxo.getValue(), FeeInput.P2WPKH_WITNESS_SIZE)).toList();
    }

    long walletSat(TestNode node) {
        return utxos(node).stream().mapToLong(FeeInput::amountSat).sum();
    }

    public Set<OutPoint> watched(ChannelRef ref) {
        return watched.getOrDefault(ref, Set.of());
    }

    /** The watcher knows nothing of this channel any more: it is asked again. */
    public void forget(ChannelRef ref) {
        watched.remove(ref);
        unheard.remove(ref);
        mustAsk.remove(ref);
    }

    public void mined(ChannelRef ref, int height, List<Bytes> transactions) {
        unheard.computeIfAbsent(ref, r -> new ArrayList<>()).add(new Block(height, transactions));
    }

    /** What the blocks that a channel has not heard of yet mean for it. @param lastOnly a mistake */
    public List<Command> news(ChannelRef ref, boolean lastOnly) {
        List<Block> blocks = Optional.ofNullable(unheard.remove(ref)).orElse(List.of());
        List<Command> news = new ArrayList<>();
        for (Block block : blocks.subList(lastOnly ? Math.max(0, blocks.size() - 1) : 0, blocks.size())) {
            if (news.stream().anyMatch(told -> told instanceof Command.OutputSpent spent
                    && book.isFunding(spent.output()))) {
                mustAsk.add(ref);
            }
            news.addAll(news(ref, block.height(), block.transactions()));
        }
        return news;
    }

    /** The height up to which a channel was told of blocks, or will be by what is on its way. */
    int heard(ChannelRef ref) {
        return ledger.height() - unheard.getOrDefault(ref, List.of()).size();
    }

    private List<Command> news(ChannelRef ref, int height, List<Bytes> transactions) {
        List<Command> news = new ArrayList<>();
        Set<OutPoint> own = watched.getOrDefault(ref, Set.of());
        for (Bytes raw : transactions) {
            for (ChainTransaction.Input input : ChainTransaction.parse(raw).inputs()) {
                if (own.contains(input.outPoint())) {
                    news.add(new Command.OutputSpent(input.outPoint(), raw, height, ledger.hash(height)));
                }
            }
        }
        if (!mustAsk.contains(ref)) {
            news.add(new Command.NewBlock(height));
        }
        return news;
    }

    /** Does what a channel wants of chain, wallet or store. @return what it is told, in order */
    public List<Command> run(TestNode node, ChannelRef ref, Effect effect) {
        return switch (effect) {
            case Effect.PublishTx publish -> publish(node, List.of(publish.transaction()));
            case Effect.PublishAgain publish -> publish(node, List.of(publish.transaction()));
            case Effect.PublishClaim publish -> publish(node, publish.publication());
            case Effect.PublishClaimAgain publish -> publish(node, publish.publication());
            case Effect.WatchFunding watch -> watch(ref, Set.of(watch.funding()), Map.of(), false);
            case Effect.WatchOutputs watch -> watch(ref, watch.outputs(), watch.seen(), mustAsk.remove(ref));
            case Effect.RequestSweeps request -> sweepers.get(node).answer(request.sweeps()).stream().toList();
            case Effect.StoreRevoked store -> store(ref, store);
            case Effect.FindRevokedHtlcs find -> List.of(new Command.RevokedHtlcsFound(find.commitmentNumber(),
                    revoked.getOrDefault(ref, List.of()).stream()
                            .filter(htlc -> htlc.isIn(find.commitmentNumber())).toList()));
            case Effect.ForgetRevoked forget -> List.of(new Command.RevokedForgotten());
            default -> List.of();
        };
    }

    private List<Command> publish(TestNode node, Publication publication) {
        List<Bytes> signed = node.signed(publication, book::paidSat);
        return signed.isEmpty() ? List.of() : publish(node, signed);
    }

    public List<Command> publish(TestNode node, List<Bytes> transactions) {
        transactions.forEach(transaction -> book.madeBy(ChainTransaction.parse(transaction).txid(), node));
        ledger.publish(transactions).ifPresent(refused -> book.refused(node, refused));
        return List.of();
    }

    /** @param heldBack whether blocks have waited for this question */
    private List<Command> watch(ChannelRef ref, Set<OutPoint> outputs, Map<Integer, Bytes32> seen, boolean heldBack) {
        Set<OutPoint> known = watched.get(ref);
        List<Command> news = new ArrayList<>();
        if (known == null) {
            seen.keySet().stream().filter(height -> height > ledger.height()
                    || !ledger.hash(height).equals(seen.get(height))).min(Integer::compare)
                    .ifPresent(height -> news.add(new Command.BlocksUndone(height)));
        }
        Set<OutPoint> fresh = new HashSet<>(outputs);
        fresh.removeAll(known == null ? Set.of() : known);
        watched.computeIfAbsent(ref, r -> new HashSet<>()).addAll(outputs);
        book.spends(fresh).forEach((output, spend) -> {
            if (spend.height() <= heard(ref)) {
                news.add(new Command.OutputSpent(output, spend.raw(), spend.height(), ledger.hash(spend.height())));
            }
        });
        if (known == null || heldBack) {
            news.add(new Command.CaughtUp(heard(ref)));
        }
        return news;
    }

    private List<Command> store(ChannelRef ref, Effect.StoreRevoked store) {
        List<RevokedHtlc> all = revoked.computeIfAbsent(ref, r -> new ArrayList<>());
        if (store.firstIndex() == all.size()) {
            all.addAll(store.htlcs());
        }
        return List.of(new Command.RevokedStored(store.firstIndex() + store.htlcs().size()));
    }

    /** What has spent a funding output. */
    Optional<ChainTransaction> spender(OutPoint funding) {
        return Optional.ofNullable(book.spends(Set.of(funding)).get(funding)).map(Ledgerbook.Mined::transaction);
    }
}
