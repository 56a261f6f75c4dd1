package lnhub.node.bitcoind;

/** An error as bitcoind's JSON-RPC tells it: one of its codes and a text. */
public final class RpcError extends RuntimeException {
    public static final int MISC = -1;
    public static final int TYPE = -3;
    public static final int INVALID_ADDRESS_OR_KEY = -5;
    public static final int INVALID_PARAMETER = -8;
    public static final int UNKNOWN_LABEL = -11;
    public static final int WALLET_NOT_FOUND = -18;
    public static final int WALLET_ALREADY_LOADED = -35;
    public static final int DESERIALIZATION = -22;
    /** RPC_VERIFY_ERROR: a transaction's inputs are missing or spent. */
    public static final int INPUTS_MISSING = -25;
    /** RPC_VERIFY_REJECTED: a rule of consensus or of the mempool forbids a transaction. */
    public static final int REJECTED = -26;
    /** RPC_VERIFY_ALREADY_IN_UTXO_SET: a transaction has been mined. */
    public static final int CONFIRMED = -27;
    static final int IN_WARMUP = -28;
    public static final int INVALID_REQUEST = -32600;
    public static final int METHOD_NOT_FOUND = -32601;
    public static final int PARSE = -32700;
    /** Not one of bitcoind's: it has answered, with more than is read. */
    public static final int TOO_LONG = -32001;

    private final int code;

    public RpcError(int code, String message) {
        super(message);
        this.code = code;
    }

    public int code() {
        return code;
    }
}
