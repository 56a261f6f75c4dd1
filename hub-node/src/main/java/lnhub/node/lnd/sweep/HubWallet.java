package lnhub.node.lnd.sweep;

import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import lnhub.node.config.Networks;
import lnhub.node.wallet.Addresses;
import lnhub.ops.command.NodeClient;
import lnhub.ops.hubrpc.MarkImportRequest;
import lnhub.ops.lnrpc.GetInfoRequest;
import lnhub.ops.lnrpc.GetInfoResponse;
import lnhub.ops.lnrpc.LightningGrpc;
import lnhub.ops.lnrpc.ListUnspentRequest;
import lnhub.ops.lnrpc.NewAddressRequest;
import lnhub.ops.lnrpc.Utxo;
import lnhub.ops.lnrpc.WalletBalanceRequest;
import lnhub.ops.walletrpc.EstimateFeeRequest;
import lnhub.protocol.crypto.LndRootKey;
import lnhub.protocol.units.Bytes;

/** The wallet of the running hub that has taken over an lnd node, through the hub's API. */
public final class HubWallet {
    private static final int DEADLINE_SECONDS = 60;

    private final NodeClient client;
    private final Networks network;

    private HubWallet(NodeClient client, Networks network) {
        this.client = client;
        this.network = network;
    }

    /** @throws IOException unless the hub that answers is the node of that root key */
    public static HubWallet of(NodeClient client, Networks network, LndRootKey root) throws IOException {
        HubWallet hub = new HubWallet(client, network);
        GetInfoResponse info = ask(() -> hub.lightning().getInfo(GetInfoRequest.getDefaultInstance()));
        String expected = root.nodeKey(network.isMainnet()).publicKey().toHex();
        if (!info.getIdentityPubkey().equals(expected)) {
            throw new IOException("the hub that answers is node " + info.getIdentityPubkey() + ", but lnd's root key"
                    + " is that of " + expected + " on " + network.name().toLowerCase(Locale.ROOT) + ": check"
                    + " --data-folder and --config, and start the hub after the import. Nothing was sent");
        }
        return hub;
    }

    public int feeratePerKw(int confTarget) throws IOException {
        return Math.toIntExact(ask(() -> client.walletKit().withDeadlineAfter(DEADLINE_SECONDS, TimeUnit.SECONDS)
                .estimateFee(EstimateFeeRequest.newBuilder().setConfTarget(confTarget).build())).getSatPerKw());
    }

    Networks network() {
        return network;
    }

    /** What it keeps for the fees of force closes. */
    long reserveSat() throws IOException {
        return ask(() -> lightning().walletBalance(WalletBalanceRequest.getDefaultInstance()))
                .getReservedBalanceAnchorChan();
    }

    /** The unconfirmed ones too. */
    List<Utxo> utxos() throws IOException {
        return ask(() -> lightning().listUnspent(ListUnspentRequest.newBuilder().setMaxConfs(Integer.MAX_VALUE)
                .build())).getUtxosList();
    }

    /** Tells the books that this transaction is no deposit. */
    void markImport(String txid, long feeSat) throws IOException {
        ask(() -> client.books().withDeadlineAfter(DEADLINE_SECONDS, TimeUnit.SECONDS)
                .markImport(MarkImportRequest.newBuilder().setTxid(txid).setFeeSat(feeSat).build()));
    }

    /** Of new P2WPKH addresses. */
    List<Bytes> newScripts(int count) throws IOException {
        List<Bytes> scripts = new ArrayList<>();
        while (scripts.size() < count) {
            scripts.add(new Addresses(network.bitcoin()).script(
                    ask(() -> lightning().newAddress(NewAddressRequest.getDefaultInstance())).getAddress()));
        }
        return scripts;
    }

    private LightningGrpc.LightningBlockingStub lightning() {
        return client.lightning().withDeadlineAfter(DEADLINE_SECONDS, TimeUnit.SECONDS);
    }

    private static <T> T ask(Supplier<T> call) throws IOException {
        try {
            return call.get();
        } catch (StatusRuntimeException failed) {
            boolean silent = failed.getStatus().getCode() == Status.Code.UNAVAILABLE && failed.getCause() != null;
            throw new IOException(silent ? "the hub does not answer (" + failed.getCause().getMessage()
                    + "): start it, and repeat the command" : "the hub refused: " + failed.getMessage(), failed);
        }
    }
}
