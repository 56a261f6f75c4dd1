package lnhub.ops.api;

import io.grpc.stub.StreamObserver;
import java.time.InstantSource;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Predicate;
import java.util.stream.Stream;
import lnhub.actors.api.NodeApi;
import lnhub.actors.api.NodeApi.Channel;
import lnhub.actors.api.NodeApi.NodeInfo;
import lnhub.actors.api.NodeApi.PendingChannel;
import lnhub.actors.api.NodeApi.Refused;
import lnhub.actors.api.NodeApi.WalletBalance;
import lnhub.actors.api.NodeMember;
import lnhub.ops.hubrpc.OverviewRequest;
import lnhub.ops.hubrpc.OverviewResponse;
import lnhub.ops.hubrpc.PageGrpc;
import lnhub.ops.hubrpc.StoryRequest;
import lnhub.ops.hubrpc.StoryResponse;
import lnhub.ops.page.Checkup;
import lnhub.ops.page.Kept;
import lnhub.ops.page.LatelyEarned;
import lnhub.ops.page.LatelyEarned.Earned;
import lnhub.ops.page.LiveForwards;

/**
 * What the page shows that the hub serves itself. All who look get one answer, made at most once a second; what the
 * node cannot tell now is shown as it was, or left out.
 */
final class PageService extends PageGrpc.PageImplBase {
    /** Less than a process needs that does not answer: what it has to say is shown the next time. */
    static final long PATIENCE_MS = 1_500;
    private static final long ALL_MS = 4_000;

    private final NodeApi node;
    private final InstantSource clock = InstantSource.system();
    private final Checkup checkup;
    private final LiveForwards live;
    private final Kept<NodeInfo> info;
    private final Kept<List<NodeMember>> members;
    private final Kept<WalletBalance> wallet;
    private final Kept<List<Channel>> channels;
    private final Kept<List<PendingChannel>> pending;
    private final Kept<Earned> earned;
    private final Kept<OverviewResponse> overview;

    PageService(NodeApi node, ProcessControl process) {
        this.node = node;
        this.checkup = new Checkup(System::nanoTime, process.misreadSettings(), process.databaseChecks());
        this.live = new LiveForwards(updates -> node.news().htlcs(updates), clock);
        this.info = Kept.light(node::info, System::nanoTime);
        this.members = Kept.light(node::members, System::nanoTime);
        this.wallet = Kept.light(node::walletBalance, System::nanoTime);
        this.channels = Kept.heavy(node::channels, System::nanoTime);
        this.pending = Kept.heavy(node::pendingChannels, System::nanoTime);
        this.earned = Kept.heavy(new LatelyEarned(node::earnings, clock)::ask, System::nanoTime);
        this.overview = Kept.light(this::look, System::nanoTime);
    }

    @Override
    public void overview(OverviewRequest request, StreamObserver<OverviewResponse> caller) {
        Answers.one(caller, () -> overview.get(ALL_MS), made -> made.orElseThrow(this::notYet));
    }

    private Refused notYet() {
        return new Refused(Refused.Code.UNAVAILABLE, Stream.concat(overview.failure().stream(), failures().stream())
                .findFirst().orElse("the node has not answered yet: try again"));
    }

    private CompletionStage<OverviewResponse> look() {
        LiveForwards.Seen seen = live.look();
        CompletableFuture<Optional<NodeInfo>> self = info.get(PATIENCE_MS);
        CompletableFuture<Optional<List<NodeMember>>> processes = members.get(PATIENCE_MS);
        CompletableFuture<Optional<WalletBalance>> balance = wallet.get(PATIENCE_MS);
        CompletableFuture<Optional<List<Channel>>> open = channels.get(PATIENCE_MS);
        CompletableFuture<Optional<List<PendingChannel>>> others = pending.get(PATIENCE_MS);
        CompletableFuture<Optional<Earned>> fees = earned.get(PATIENCE_MS);
        return CompletableFuture.allOf(self, processes, balance, open, others, fees).thenApply(done -> {
            var facts = new Checkup.Facts(self.join(), processes.join().orElse(List.of()), open.join(),
                    others.join().orElse(List.of()), balance.join(), failures());
            return new PageMessages(fees.join().orElse(Earned.NOTHING), node.network()::peerAliases)
                    .overview(facts, checkup.findings(facts), seen, clock.millis());
        });
    }

    private List<String> failures() {
        return Stream.of(info, members, wallet, channels, pending, earned).flatMap(part -> part.failure().stream())
                .toList();
    }

    @Override
    public void story(StoryRequest request, StreamObserver<StoryResponse> caller) {
        Answers.one(caller, () -> tell(PageStories.wanted(request)), told -> told);
    }

    private CompletionStage<StoryResponse> tell(Predicate<Channel> wanted) {
        CompletableFuture<Optional<NodeInfo>> self = info.get(PATIENCE_MS);
        CompletableFuture<Optional<Earned>> fees = earned.get(PATIENCE_MS);
        return CompletableFuture.allOf(self, fees).thenCombine(channels.get(ALL_MS), (done, open) -> new PageStories(
                node.network(), node.fees(), open.orElseThrow(this::notYet).stream().filter(wanted).toList(),
                self.join().map(NodeInfo::blockHeight).orElse(0)))
                .thenCompose(stories -> stories.tell(fees.join().orElse(Earned.NOTHING), live.look().refusals()));
    }
}
