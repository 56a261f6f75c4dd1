package lnhub.ops.service.watchtowers;

import com.google.protobuf.ByteString;
import java.util.List;
import java.util.concurrent.CompletionStage;
import lnhub.actors.peer.PeerAddress;
import lnhub.actors.services.Refusals;
import lnhub.actors.tower.TowerCalls;
import lnhub.actors.tower.TowerSettings;
import lnhub.ops.api.Requests;
import lnhub.ops.api.RpcService;
import lnhub.ops.api.Rpcs;
import lnhub.ops.wtclientrpc.AddTowerRequest;
import lnhub.ops.wtclientrpc.AddTowerResponse;
import lnhub.ops.wtclientrpc.DeactivateTowerRequest;
import lnhub.ops.wtclientrpc.DeactivateTowerResponse;
import lnhub.ops.wtclientrpc.GetTowerInfoRequest;
import lnhub.ops.wtclientrpc.ListTowersRequest;
import lnhub.ops.wtclientrpc.ListTowersResponse;
import lnhub.ops.wtclientrpc.PolicyRequest;
import lnhub.ops.wtclientrpc.PolicyResponse;
import lnhub.ops.wtclientrpc.PolicyType;
import lnhub.ops.wtclientrpc.RemoveTowerRequest;
import lnhub.ops.wtclientrpc.RemoveTowerResponse;
import lnhub.ops.wtclientrpc.StatsRequest;
import lnhub.ops.wtclientrpc.StatsResponse;
import lnhub.ops.wtclientrpc.TerminateSessionRequest;
import lnhub.ops.wtclientrpc.TerminateSessionResponse;
import lnhub.ops.wtclientrpc.Tower;
import lnhub.ops.wtclientrpc.TowerSession;
import lnhub.ops.wtclientrpc.TowerSessionInfo;
import lnhub.ops.wtclientrpc.WatchtowerClientGrpc;
import lnhub.persistence.tables.TowerSessions;
import lnhub.protocol.crypto.PublicKey;

/** lnd's watchtower client. */
public record WatchtowerService(TowerCalls towers) implements RpcService {
    private static final int KW_PER_VBYTE = 250;
    private static final long MAX_UINT32 = 0xFFFF_FFFFL;

    @Override
    public void register(Rpcs rpcs) {
        rpcs.unary(WatchtowerClientGrpc.getAddTowerMethod(), this::addTower);
        rpcs.unary(WatchtowerClientGrpc.getRemoveTowerMethod(), this::removeTower);
        rpcs.unary(WatchtowerClientGrpc.getDeactivateTowerMethod(), this::deactivateTower);
        rpcs.unary(WatchtowerClientGrpc.getTerminateSessionMethod(), this::terminateSession);
        rpcs.unary(WatchtowerClientGrpc.getListTowersMethod(), this::listTowers);
        rpcs.unary(WatchtowerClientGrpc.getGetTowerInfoMethod(), this::getTowerInfo);
        rpcs.unary(WatchtowerClientGrpc.getStatsMethod(), this::stats);
        rpcs.immediate(WatchtowerClientGrpc.getPolicyMethod(), this::policy);
    }

    private CompletionStage<AddTowerResponse> addTower(AddTowerRequest request) {
        return towers.add(address(request.getPubkey(), request.getAddress()))
                .thenApply(_ -> AddTowerResponse.getDefaultInstance());
    }

    private CompletionStage<RemoveTowerResponse> removeTower(RemoveTowerRequest request) {
        return (request.getAddress().isEmpty() ? towers.remove(id(request.getPubkey()))
                : towers.removeAddress(address(request.getPubkey(), request.getAddress())))
                .thenApply(_ -> RemoveTowerResponse.getDefaultInstance());
    }

    private CompletionStage<DeactivateTowerResponse> deactivateTower(DeactivateTowerRequest request) {
        PublicKey id = id(request.getPubkey());
        return towers.deactivate(id).thenApply(_ ->
                DeactivateTowerResponse.newBuilder().setStatus("tower " + id + " is deactivated").build());
    }

    private CompletionStage<TerminateSessionResponse> terminateSession(TerminateSessionRequest request) {
        return towers.terminate(Requests.publicKey("session_id", request.getSessionId())).thenApply(_ ->
                TerminateSessionResponse.newBuilder().setStatus("the session takes no more updates").build());
    }

    private CompletionStage<ListTowersResponse> listTowers(ListTowersRequest request) {
        return towers.towers(request.getIncludeSessions(), request.getExcludeExhaustedSessions()).thenApply(all ->
                ListTowersResponse.newBuilder().addAllTowers(all.stream().map(WatchtowerService::tower).toList())
                        .build());
    }

    private CompletionStage<Tower> getTowerInfo(GetTowerInfoRequest request) {
        PublicKey id = id(request.getPubkey());
        return towers.towers(request.getIncludeSessions(), request.getExcludeExhaustedSessions()).thenApply(all ->
                all.stream().filter(listed -> listed.tower().id().equals(id)).findFirst().map(WatchtowerService::tower)
                        .orElseThrow(() -> Refusals.notFound("tower not found: " + id)));
    }

    private CompletionStage<StatsResponse> stats(StatsRequest request) {
        return towers.stats().thenApply(TowerCalls.Stats::totals).thenApply(totals -> StatsResponse.newBuilder()
                .setNumBackups(uint32(totals.sent())).setNumPendingBackups(uint32(totals.pending()))
                .setNumFailedBackups(uint32(totals.dropped())).setNumSessionsAcquired(uint32(totals.sessionsAcquired()))
                .setNumSessionsExhausted(uint32(totals.sessionsExhausted())).build());
    }

    private PolicyResponse policy(PolicyRequest request) {
        int satPerVbyte = towers.settings().feeratePerKw() / KW_PER_VBYTE;
        return PolicyResponse.newBuilder().setMaxUpdates(towers.settings().maxUpdates())
                .setSweepSatPerByte(satPerVbyte).setSweepSatPerVbyte(satPerVbyte).build();
    }

    private static PublicKey id(ByteString pubkey) {
        return Requests.publicKey("pubkey", pubkey);
    }

    private static PeerAddress address(ByteString pubkey, String text) {
        String[] address = Requests.hostAndPort(text, TowerSettings.DEFAULT_PORT);
        return new PeerAddress(id(pubkey), address[0], Requests.port(address[1]));
    }

    private static Tower tower(TowerCalls.Listed listed) {
        var tower = listed.tower();
        List<TowerSession> sessions = listed.sessions().stream().map(WatchtowerService::session).toList();
        return Tower.newBuilder().setPubkey(ByteString.copyFrom(tower.id().unsafeArray()))
                .addAllAddresses(tower.addresses().stream().map(WatchtowerService::text).toList())
                .setActiveSessionCandidate(tower.active()).setNumSessions(listed.sessionCount())
                .addAllSessions(sessions)
                .addSessionInfo(TowerSessionInfo.newBuilder().setActiveSessionCandidate(tower.active())
                        .setNumSessions(listed.sessionCount()).addAllSessions(sessions)
                        .setPolicyType(PolicyType.ANCHOR)).build();
    }

    private static String text(PeerAddress address) {
        return (address.host().contains(":") ? "[" + address.host() + "]" : address.host()) + ":" + address.port();
    }

    private static TowerSession session(TowerSessions.Session session) {
        int satPerVbyte = session.feeratePerKw() / KW_PER_VBYTE;
        return TowerSession.newBuilder().setId(ByteString.copyFrom(session.id().unsafeArray()))
                .setNumBackups(session.applied()).setMaxBackups(session.maxUpdates())
                .setSweepSatPerByte(satPerVbyte).setSweepSatPerVbyte(satPerVbyte).build();
    }

    private static int uint32(long count) {
        return (int) Math.min(count, MAX_UINT32);
    }
}
