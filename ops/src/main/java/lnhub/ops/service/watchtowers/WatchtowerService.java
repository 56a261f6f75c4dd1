package lnhub.ops.service.watchtowers;

import com.google.protobuf.ByteString;
import io.grpc.stub.StreamObserver;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import lnhub.actors.api.PeerAddress;
import lnhub.actors.api.TowerApi;
import lnhub.actors.services.Refusals;
import lnhub.actors.tower.TowerSettings;
import lnhub.ops.api.Answers;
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
import lnhub.protocol.crypto.PublicKey;

/** lnd's watchtower client. */
public final class WatchtowerService implements RpcService {
    private static final int KW_PER_VBYTE = 250;
    private static final long MAX_UINT32 = 0xFFFF_FFFFL;

    private final TowerApi towers;

    public WatchtowerService(TowerApi towers) {
        this.towers = towers;
    }

    @Override
    public void register(Rpcs rpcs) {
        rpcs.streaming(WatchtowerClientGrpc.getAddTowerMethod(), this::addTower);
        rpcs.streaming(WatchtowerClientGrpc.getRemoveTowerMethod(), this::removeTower);
        rpcs.streaming(WatchtowerClientGrpc.getDeactivateTowerMethod(), this::deactivateTower);
        rpcs.streaming(WatchtowerClientGrpc.getTerminateSessionMethod(), this::terminateSession);
        rpcs.streaming(WatchtowerClientGrpc.getListTowersMethod(), this::listTowers);
        rpcs.streaming(WatchtowerClientGrpc.getGetTowerInfoMethod(), this::getTowerInfo);
        rpcs.streaming(WatchtowerClientGrpc.getStatsMethod(), this::stats);
        rpcs.streaming(WatchtowerClientGrpc.getPolicyMethod(), this::policy);
    }

    private void addTower(AddTowerRequest request, StreamObserver<AddTowerResponse> caller) {
        Answers.one(caller, () -> towers.add(address(request.getPubkey(), request.getAddress())),
                _ -> AddTowerResponse.getDefaultInstance());
    }

    private void removeTower(RemoveTowerRequest request, StreamObserver<RemoveTowerResponse> caller) {
        Answers.one(caller, () -> request.getAddress().isEmpty() ? towers.remove(id(request.getPubkey()))
                        : towers.removeAddress(address(request.getPubkey(), request.getAddress())),
                _ -> RemoveTowerResponse.getDefaultInstance());
    }

    private void deactivateTower(DeactivateTowerRequest request, StreamObserver<DeactivateTowerResponse> caller) {
        Answers.one(caller, () -> towers.deactivate(id(request.getPubkey())), _ -> DeactivateTowerResponse
                .newBuilder().setStatus("tower " + id(request.getPubkey()) + " is deactivated").build());
    }

    private void terminateSession(TerminateSessionRequest request, StreamObserver<TerminateSessionResponse> caller) {
        Answers.one(caller, () -> towers.terminate(Requests.publicKey("session_id", request.getSessionId())),
                _ -> TerminateSessionResponse.newBuilder().setStatus("the session takes no more updates").build());
    }

    private void listTowers(ListTowersRequest request, StreamObserver<ListTowersResponse> caller) {
        Answers.one(caller, () -> towers.towers(request.getIncludeSessions(),
                request.getExcludeExhaustedSessions()), towers -> ListTowersResponse.newBuilder()
                .addAllTowers(towers.stream().map(WatchtowerService::tower).toList()).build());
    }

    private void getTowerInfo(GetTowerInfoRequest request, StreamObserver<Tower> caller) {
        Answers.one(caller, () -> {
            PublicKey id = id(request.getPubkey());
            return towers.towers(request.getIncludeSessions(), request.getExcludeExhaustedSessions())
                    .thenApply(towers -> towers.stream().filter(tower -> tower.id().equals(id)).findFirst()
                            .orElseThrow(() -> Refusals.notFound("tower not found: " + id)));
        }, WatchtowerService::tower);
    }

    private void stats(StatsRequest request, StreamObserver<StatsResponse> caller) {
        Answers.one(caller, () -> towers.stats(), stats -> StatsResponse.newBuilder()
                .setNumBackups(uint32(stats.sent())).setNumPendingBackups(uint32(stats.pending()))
                .setNumFailedBackups(uint32(stats.dropped())).setNumSessionsAcquired(uint32(stats.sessionsAcquired()))
                .setNumSessionsExhausted(uint32(stats.sessionsExhausted())).build());
    }

    private void policy(PolicyRequest request, StreamObserver<PolicyResponse> caller) {
        Answers.one(caller, () -> CompletableFuture.completedStage(towers.policy()), policy -> PolicyResponse
                .newBuilder().setMaxUpdates(policy.maxUpdates()).setSweepSatPerByte(satPerVbyte(policy))
                .setSweepSatPerVbyte(satPerVbyte(policy)).build());
    }

    private static PublicKey id(ByteString pubkey) {
        return Requests.publicKey("pubkey", pubkey);
    }

    private static PeerAddress address(ByteString pubkey, String text) {
        String[] address = Requests.hostAndPort(text, TowerSettings.DEFAULT_PORT);
        return new PeerAddress(id(pubkey), address[0], Requests.port(address[1]));
    }

    private static Tower tower(TowerApi.Tower tower) {
        List<TowerSession> sessions = tower.sessions().stream().map(WatchtowerService::session).toList();
        return Tower.newBuilder().setPubkey(ByteString.copyFrom(tower.id().unsafeArray()))
                .addAllAddresses(tower.addresses().stream().map(WatchtowerService::text).toList())
                .setActiveSessionCandidate(tower.active()).setNumSessions(tower.sessionCount()).addAllSessions(sessions)
                .addSessionInfo(TowerSessionInfo.newBuilder().setActiveSessionCandidate(tower.active())
                        .setNumSessions(tower.sessionCount()).addAllSessions(sessions).setPolicyType(PolicyType.ANCHOR))
                .build();
    }

    private static String text(PeerAddress address) {
        return (address.host().contains(":") ? "[" + address.host() + "]" : address.host()) + ":" + address.port();
    }

    private static TowerSession session(TowerApi.Session session) {
        return TowerSession.newBuilder().setId(ByteString.copyFrom(session.id().unsafeArray()))
                .setNumBackups(session.applied()).setMaxBackups(session.policy().maxUpdates())
                .setSweepSatPerByte(satPerVbyte(session.policy())).setSweepSatPerVbyte(satPerVbyte(session.policy()))
                .build();
    }

    private static int satPerVbyte(TowerApi.Policy policy) {
        return policy.feeratePerKw() / KW_PER_VBYTE;
    }

    private static int uint32(long count) {
        return (int) Math.min(count, MAX_UINT32);
    }
}
