package lnhub.ops.access;

/** What a checked macaroon has allowed. It lasts until the macaroon's root key is deleted or rotated. */
public interface Grant {
    /** Of a call that needs no macaroon. */
    Grant UNCONDITIONAL = () -> false;

    /** As far as this process knows. Never blocks. */
    boolean isRevoked();
}
