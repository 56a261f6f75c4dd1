package lnhub.protocol.wallet;

import lnhub.protocol.signer.WalletRequest.KeyPath;

/** The branches of the wallet's account, by their child numbers. The first two are those of BIP 44 ("Change"). */
public enum Branch {
    /** The only one that the taproot account has too. */
    EXTERNAL,
    INTERNAL,
    /**
     * A channel has its key long before it closes, and most never use theirs: no gap would be long enough to find them
     * all again. So these are handed out in turn, and all are known at any time.
     */
    CLOSING;

    private static final Branch[] ALL = values();

    /** @throws IllegalArgumentException if the wallet has no key there */
    public static Branch of(KeyPath path) {
        if (path.branch() < 0 || path.branch() >= (path.taproot() ? 1 : ALL.length) || path.index() < 0) {
            throw new IllegalArgumentException("the wallet has no key at " + path);
        }
        return ALL[path.branch()];
    }

    /** Of a P2WPKH key. */
    public KeyPath path(int index) {
        return new KeyPath(ordinal(), index, false);
    }
}
