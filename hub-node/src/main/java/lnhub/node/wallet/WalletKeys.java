package lnhub.node.wallet;

import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import lnhub.protocol.signer.WalletRequest.KeyPath;
import lnhub.protocol.units.Bytes;
import lnhub.protocol.wallet.Branch;
import lnhub.protocol.wallet.WalletAccounts;
import lnhub.protocol.wallet.WatchedScripts;

/** Hands out the scripts of a {@link SeedWallet}, such that a rescan finds them among those that it watches. */
final class WalletKeys extends WatchedScripts {
    /** No key for change from this one on is known to have been paid in a block. */
    private int unpaidChange;

    WalletKeys(WalletAccounts accounts) {
        super(accounts);
    }

    Bytes takeTaproot() {
        return accounts().script(new KeyPath(Branch.EXTERNAL.ordinal(), take(Branch.EXTERNAL), true));
    }

    Bytes takeNext(Branch branch) {
        int index = take(branch);
        return branch == Branch.CLOSING ? accounts().closingScript(index) : accounts().script(branch.path(index));
    }

    private int take(Branch branch) {
        int index = next(branch);
        advance(branch, index + 1);
        return index;
    }

    /**
     * The keys of a transaction that came to nothing are taken again: with a hundred outputs each, ten of those would
     * leave a gap that no rescan looks past. Blocks take what waits in any order: so where all keys within the gap
     * are promised, one is used twice.
     *
     * @param promised what transactions pay to that may still get into a block
     */
    List<Bytes> takeChange(int count, Stream<Bytes> promised) {
        Set<KeyPath> taken = promised.map(this::path).flatMap(Optional::stream).collect(Collectors.toSet());
        List<KeyPath> paths = Stream.concat(changeWithinGap().filter(path -> !taken.contains(path)), changeWithinGap())
                .limit(count).toList();
        paths.forEach(path -> advance(Branch.INTERNAL, path.index() + 1));
        return paths.stream().map(accounts()::script).toList();
    }

    private Stream<KeyPath> changeWithinGap() {
        return IntStream.range(unpaidChange, unpaidChange + GAP).mapToObj(Branch.INTERNAL::path);
    }

    /** Change is not paid to any key before this one again. */
    void changeFrom(int index) {
        unpaidChange = Math.max(unpaidChange, index);
        advance(Branch.INTERNAL, index);
    }

    /** Where change goes on after a restart: at the first key that was not paid, if all that were taken are known. */
    int nextChange() {
        return Math.max(unpaidChange, next(Branch.INTERNAL) - GAP);
    }
}
