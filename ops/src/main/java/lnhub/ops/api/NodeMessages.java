package lnhub.ops.api;

import java.util.List;
import java.util.OptionalInt;
import java.util.function.IntUnaryOperator;
import lnhub.actors.api.NodeApi.NodeInfo;
import lnhub.actors.api.NodeApi.SendCoins;
import lnhub.actors.api.NodeApi.WalletBalance;
import lnhub.actors.api.TransactionApi.SendMany;
import lnhub.ops.lnrpc.Chain;
import lnhub.ops.lnrpc.GetInfoResponse;
import lnhub.ops.lnrpc.ListPeersResponse;
import lnhub.ops.lnrpc.Peer;
import lnhub.ops.lnrpc.SendCoinsRequest;
import lnhub.ops.lnrpc.SendManyRequest;
import lnhub.ops.lnrpc.WalletBalanceRequest;
import lnhub.ops.lnrpc.WalletBalanceResponse;

/** The node itself, its on-chain wallet and its peers, in lnd's messages. */
final class NodeMessages {
    /** As lnd writes it: clients read from the text what they can ask for. */
    private static final String VERSION = "0." + VersionService.LND_MINOR + ".0-beta commit=hub-";

    private NodeMessages() {
    }

    static GetInfoResponse info(NodeInfo info) {
        return GetInfoResponse.newBuilder()
                .setVersion(VERSION + info.version()).setIdentityPubkey(info.nodeId().toHex()).setAlias(info.alias())
                .setColor(Messages.color(info.rgbColor())).setNumPendingChannels(info.pendingChannels())
                .setNumActiveChannels(info.activeChannels()).setNumInactiveChannels(info.inactiveChannels())
                .setNumPeers(info.peers()).setBlockHeight(info.blockHeight())
                .setBlockHash(Messages.txid(info.blockHash()))
                .setBestHeaderTimestamp(info.blockTime().getEpochSecond())
                .setSyncedToChain(info.syncedToChain()).setSyncedToGraph(info.syncedToGraph())
                .setTestnet(info.network().startsWith("testnet"))
                .addChains(Chain.newBuilder().setChain("bitcoin").setNetwork(info.network()))
                .addAllUris(info.uris()).putAllFeatures(Messages.features(info.features()))
                .build();
    }

    static void checkAccount(WalletBalanceRequest request) {
        String account = request.getAccount();
        if (!account.isEmpty() && !account.equals("default")) {
            throw Requests.invalid("account must be empty or \"default\": the wallet has only that one");
        }
        Requests.within("min_confs", request.getMinConfs(), 0, 1);
    }

    static WalletBalanceResponse balance(WalletBalance balance) {
        return WalletBalanceResponse.newBuilder()
                .setTotalBalance(balance.confirmedSat() + balance.unconfirmedSat())
                .setConfirmedBalance(balance.confirmedSat())
                .setUnconfirmedBalance(balance.unconfirmedSat())
                .setLockedBalance(balance.lockedSat())
                .setReservedBalanceAnchorChan(balance.feeReserveSat())
                .build();
    }

    /** @param requestId may be empty @param feeWithin the chain's estimate for a number of blocks */
    static SendCoins sendCoins(SendCoinsRequest request, String requestId, IntUnaryOperator feeWithin) {
        Requests.refuse(request, "coin_selection_strategy");
        OptionalInt feerate = Requests.feeratePerKw(request.getSatPerVbyte(), request.getSatPerByte(),
                request.getTargetConf(), feeWithin);
        if (request.getAddr().isEmpty()) {
            throw Requests.invalid("addr must be the address to pay to");
        }
        if (request.getSendAll() == (request.getAmount() != 0)) {
            throw Requests.invalid("either amount or send_all must be set, and not both");
        }
        return new SendCoins(request.getAddr(), Requests.checkSat("amount", request.getAmount()),
                request.getSendAll(), feerate, requestId, CoinWishes.choice(
                        request.getMinConfs(), request.getSpendUnconfirmed(), request.getOutpointsList()));
    }

    /** @param requestId may be empty @param feeWithin the chain's estimate for a number of blocks */
    static SendMany sendMany(SendManyRequest request, String requestId, IntUnaryOperator feeWithin) {
        Requests.refuse(request, "coin_selection_strategy");
        if (request.getAddrToAmountCount() == 0) {
            throw Requests.invalid("AddrToAmount must say whom to pay");
        }
        request.getAddrToAmountMap().values().forEach(sat -> Requests.checkSat("AddrToAmount", sat));
        return new SendMany(request.getAddrToAmountMap(), Requests.feeratePerKw(request.getSatPerVbyte(),
                request.getSatPerByte(), request.getTargetConf(), feeWithin),
                CoinWishes.leastConfirmations(request.getMinConfs(), request.getSpendUnconfirmed()), requestId);
    }

    static ListPeersResponse peers(List<lnhub.actors.api.NodeApi.Peer> peers) {
        var response = ListPeersResponse.newBuilder();
        for (var peer : peers) {
            response.addPeers(Peer.newBuilder()
                    .setPubKey(peer.nodeId().toHex()).setAddress(peer.host() + ":" + peer.port())
                    .setBytesSent(peer.bytesSent()).setBytesRecv(peer.bytesReceived())
                    .setSatSent(peer.satSent()).setSatRecv(peer.satReceived()).setInbound(peer.inbound())
                    .setPingTime(peer.pingTime().toNanos() / 1000).setFlapCount(peer.reconnects())
                    .putAllFeatures(Messages.features(peer.features())));
        }
        return response.build();
    }
}
