package lnhub.node.wallet;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.function.IntFunction;
import lnhub.actors.chain.Block;
import lnhub.actors.chain.Tip;
import lnhub.protocol.wallet.Branch;
import lnhub.node.wallet.WalletState.Pass;

/** How far a {@link SeedWallet} has read the chain, and for which addresses. For one thread at a time. */
final class ReadBlocks {
    /** What is this deep is not reorganised any more: a wallet that is opened again begins there. */
    private static final int READ_AGAIN = 100;

    private final WalletKeys keys;
    /** The blocks read last, at most {@link #READ_AGAIN}. */
    private final Deque<Tip> recent = new ArrayDeque<>();
    /** Blocks read since the wallet was last up to date, over restarts too: a recovery takes hours. */
    private int behind;
    private Optional<Pass> pass;
    /** What was stored at the start, until the tip is reached for good. */
    private List<WalletState.Coin> storedCoins;

    ReadBlocks(WalletKeys keys, WalletState.Own stored) {
        this.keys = keys;
        this.behind = stored.further();
        this.pass = stored.read().flatMap(WalletState.Read::pass);
        this.storedCoins = stored.read().map(WalletState.Read::coins).orElse(List.of());
        stored.read().ifPresent(read -> recent.add(read.upTo()));
    }

    Optional<Tip> last() {
        return Optional.ofNullable(recent.peekLast());
    }

    Optional<Integer> recoveringFrom() {
        return pass.filter(unfinished -> unfinished.after().isEmpty()).map(Pass::fromHeight);
    }

    /** @param coinsAt all that there were when the chain had a height */
    WalletState.Own toStore(IntFunction<List<WalletState.Coin>> coinsAt) {
        return new WalletState.Own(keys.next(Branch.EXTERNAL), keys.nextChange(), keys.next(Branch.CLOSING), behind,
                Optional.ofNullable(recent.peekFirst())
                        .map(old -> new WalletState.Read(old, coinsAt.apply(old.height()), pass)));
    }

    /** Before its transactions are looked at. */
    void begin(Block block, boolean caughtUp) {
        behind = caughtUp ? 0 : behind + 1;
        int further = keys.lookFurther(behind);
        if (pass.isEmpty() && !caughtUp) {
            pass = Optional.of(new Pass(block.height(), keys.next(Branch.EXTERNAL) + further, last()));
        }
    }

    /** A block that could not be stored comes again. */
    void remember(Tip block) {
        if (!block.equals(recent.peekLast())) {
            recent.add(block);
        }
        if (recent.size() > READ_AGAIN) {
            recent.remove();
        }
    }

    /** Whether a block is of the branch that was read. */
    boolean isRead(Tip block) {
        return recent.contains(block) || !recent.isEmpty() && block.height() < recent.getFirst().height();
    }

    void undone(Block block) {
        recent.remove(block.tip());
        remember(block.parent());
    }

    /**
     * The tip is reached. Addresses are not paid in their order: where more turn out to be used than a pass began with,
     * its first blocks may have paid some that it did not look for yet. So it is with the mnemonic alone, and with a
     * database from before they were handed out.
     *
     * @return the height from which all is to be read once more; then only what is before counts as read
     */
    OptionalInt end() {
        Optional<Pass> tooNarrow = pass.filter(ended -> keys.next(Branch.EXTERNAL) > ended.addresses());
        pass = Optional.empty();
        tooNarrow.ifPresentOrElse(ended -> {
            recent.clear();
            ended.after().ifPresent(recent::add);
        }, () -> storedCoins = List.of());
        return tooNarrow.stream().mapToInt(Pass::fromHeight).findAny();
    }

    /** What a pass begins with: the last block that counts as read, and the stored coins up to there. */
    Optional<WalletState.Read> beginning() {
        return last().map(tip -> new WalletState.Read(tip,
                storedCoins.stream().filter(coin -> coin.height() <= tip.height()).toList(), pass));
    }
}
