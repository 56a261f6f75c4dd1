package lnhub.routing.gossip;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.lang.management.ManagementFactory;
import java.lang.ref.Reference;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Iterator;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.StreamSupport;
import lnhub.protocol.crypto.RememberingCurve;
import lnhub.protocol.crypto.Secp256k1;
import lnhub.protocol.crypto.Signature;
import lnhub.protocol.units.Bytes;
import lnhub.protocol.units.Bytes32;
import lnhub.protocol.units.ShortChannelId;
import lnhub.protocol.wire.ChannelAnnouncement;
import lnhub.protocol.wire.ChannelUpdate;
import lnhub.protocol.wire.Features;
import lnhub.protocol.wire.GossipSigning;
import lnhub.protocol.wire.NodeAnnouncement;
import lnhub.protocol.wire.QueryShortChannelIds;
import lnhub.protocol.wire.TlvStream;
import lnhub.routing.graph.Channel;
import lnhub.routing.graph.Direction;
import lnhub.routing.graph.Graph;
import lnhub.routing.path.CurrentPathFinder;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Isolated;

/**
 * A stranger announces each of his smallest outputs as a channel between two new nodes, with all fields as long as they
 * may be. The graph keeps to its bound, here a small one, and it is his channels that give way.
 */
@Tag("proof")
@Isolated("it measures the heap, which all tests share")
class DustChannelsTest {
    private static final long DUST_SAT = 330;
    private static final long BOUND = 4L << 20;
    /** What the heap may differ by for other reasons, and the ids that answers and refusals keep. */
    private static final long SLACK = 1L << 20;
    private static final int FITTING = 300;
    private static final int SAMPLE = 1_000;
    /** Ten at once, and one more every ten minutes of the hour for which an answer is kept. */
    private static final int VERSIONS = 15;
    private static final long SMALL_SAT = 20_000;
    private static final int LONGEST = GossipRules.MAX_FIELD_BYTES;

    private NetworkView view = empty(BOUND);

    /** What classes and libraries make when they are first used, a megabyte or two, is no part of the graph. */
    @BeforeAll
    static void useAllOnce() {
        // Another test may have turned on the cache of signatures, which would be measured too.
        RememberingCurve.never();
        new DustChannelsTest().askWithoutReading();
    }

    @Test
    void takeNoMoreOfTheHeapThanTheBound() {
        announce(0);
        long before = heapBytes();
        IntStream.rangeClosed(1, SAMPLE).forEach(this::announce);
        view = view.pruned(Party.HEIGHT, Party.NOW);
        assertThat(heapBytes() - before).isBetween(BOUND / 2, BOUND + SLACK);
        assertThat(view.graph().bytes()).isLessThanOrEqualTo(BOUND);
    }

    @Test
    void takeNoMoreWhileAnswersAreNotRead() {
        announce(0);
        long before = heapBytes();
        List<Iterator<?>> unread = askWithoutReading();
        assertThat(heapBytes() - before).isLessThan(BOUND + SLACK);
        Reference.reachabilityFence(unread);
    }

    /** Each time that he has changed all he asks for it over one more connection, and does not read the answer. */
    private List<Iterator<?>> askWithoutReading() {
        QueryShortChannelIds query = new QueryShortChannelIds(Party.CHAIN, EncodedShortIds.encode(
                IntStream.rangeClosed(1, FITTING).mapToObj(DustChannelsTest::id).toList()), TlvStream.EMPTY);
        List<Iterator<?>> unread = new ArrayList<>();
        IntStream.rangeClosed(1, FITTING).forEach(this::announce);
        for (int version = 1; version < VERSIONS; version++) {
            GossipAnswers answers = new GossipAnswers(Party.CHAIN, () -> view.graph());
            unread.add(answers.answer(query).orElseThrow());
            unread.add(answers.backlog(new GossipFilter(0, 0xFFFF_FFFFL)));
            unread.forEach(Iterator::next);
            long now = Party.NOW + 240L * version;
            IntStream.rangeClosed(1, FITTING).forEach(number -> change(number, now));
        }
        return unread;
    }

    /** The hub has a path finder for its payments and one for its API. After a search of each he replaces all. */
    @Test
    void takeNoMoreAfterASearchForARoute() {
        announce(0);
        List<CurrentPathFinder> idle = new ArrayList<>();
        long before = neededBytes();
        for (int wave = 0; wave < 3; wave++) {
            long capacitySat = DUST_SAT + wave;
            IntStream.rangeClosed(wave * FITTING + 1, (wave + 1) * FITTING).forEach(n -> announce(n, capacitySat));
            if (wave < 2) {
                idle.add(new CurrentPathFinder(() -> view.graph()));
                idle.getLast().get();
            }
        }
        assertThat(neededBytes() - before).isLessThan(BOUND + SLACK);
        assertThat(idle).allSatisfy(paths -> assertThat(paths.get().graph()).isSameAs(view.graph()));
    }

    @Test
    void neitherPushOutNorKeepOutOthers() {
        view = empty(100_000);
        announce(0, SMALL_SAT);
        IntStream.rangeClosed(1, 20).forEach(this::announce);
        announce(21, SMALL_SAT);
        assertThat(ids(view)).hasSize(7).contains(id(0), id(21));
    }

    @Test
    void oursFitWhateverTheirCapacity() {
        view = empty(1);
        take(view.announcedLocally(Party.of(1).announces(id(0), Party.of(2)), 1, Party.NOW));
        announce(1, Party.CAPACITY_SAT);
        assertThat(ids(view)).containsExactly(id(0));
    }

    @Test
    void whatIsSpentGivesWayFirst() {
        view = empty(30_000);
        announce(0, Party.CAPACITY_SAT);
        view = view.fundingSpent(id(0), Party.HEIGHT);
        IntStream.rangeClosed(1, 2).forEach(this::announce);
        assertThat(ids(view)).containsExactly(id(1), id(2));
    }

    @Test
    void theChainIsAskedForARefusedOneOnceADay() {
        view = empty(1);
        ChannelAnnouncement again = channel(id(0), Party.of(2), Party.of(3));
        announce(0);
        assertThat(view.receive(again, Party.HEIGHT)).isEqualTo(new Outcome.Ignored(IgnoreReason.NO_ROOM));
        assertThat(view.lacks(id(0))).isFalse();
        int lookups = 0;
        for (int block = 1; block <= 2 * Refused.BLOCKS; block++) {
            view = view.pruned(Party.HEIGHT + block, Party.NOW);
            if (view.receive(again, Party.HEIGHT) instanceof Outcome.NeedsFunding) {
                lookups++;
                announce(0);
            }
        }
        assertThat(lookups).isEqualTo(2);
    }

    /** Each has heard of other ones, and both compare at the same time. */
    @Test
    void twoMembersComeToKeepTheSame() {
        NetworkView one = hearing(0);
        NetworkView other = hearing(1);
        for (int comparison = 0; comparison < 4; comparison++) {
            Graph before = one.graph();
            one = takingOver(one, other.graph());
            other = takingOver(other, before);
        }
        assertThat(ids(one)).isNotEmpty().isEqualTo(ids(other));
        assertThat(takingOver(one, other.graph())).isSameAs(one);
    }

    private NetworkView hearing(int first) {
        view = empty(200_000);
        IntStream.range(0, 30).map(i -> first + 2 * i).forEach(number -> announce(number, DUST_SAT + number * 7 % 50));
        return view;
    }

    private NetworkView takingOver(NetworkView member, Graph told) {
        view = member;
        for (Channel channel : told.channels()) {
            take(VerifiedGossip.channel(view, channel.announcement(), channel.capacitySat(), IntStream.of(0, 1).boxed()
                    .flatMap(end -> channel.direction(end).stream()).map(Direction::update).toList(), Party.NOW));
        }
        told.nodes().forEach(node -> node.announcement().ifPresent(m -> take(VerifiedGossip.node(view, m, Party.NOW))));
        return view;
    }

    private static NetworkView empty(long bound) {
        return NetworkView.of(new GossipRules(Party.CHAIN, Party.of(1).id(), 10, 600, 5_000, 6, bound), Graph.EMPTY);
    }

    private static List<ShortChannelId> ids(NetworkView of) {
        return StreamSupport.stream(of.graph().channels().spliterator(), false).map(Channel::shortChannelId).toList();
    }

    private static ShortChannelId id(int number) {
        return ShortChannelId.of(Party.HEIGHT - 10, 1, number);
    }

    private void announce(int number) {
        announce(number, DUST_SAT);
    }

    private void announce(int number, long capacitySat) {
        Party one = Party.of(2 * number + 2);
        Party other = Party.of(2 * number + 3);
        take(view.receive(channel(id(number), one, other), Party.HEIGHT));
        FundingOutput dust = new FundingOutput(one.funds(other).script(), capacitySat);
        take(view.fundingAnswered(id(number), Optional.of(dust), Party.NOW));
        change(number, Party.NOW);
    }

    private void change(int number, long now) {
        Party one = Party.of(2 * number + 2);
        Party other = Party.of(2 * number + 3);
        take(view.receive(update(id(number), one, other, now), now));
        take(view.receive(update(id(number), other, one, now), now));
        take(view.receive(node(one, now), now));
        take(view.receive(node(other, now), now));
    }

    private void take(Outcome outcome) {
        view = switch (outcome) {
            case Outcome.Accepted accepted -> accepted.view();
            case Outcome.NeedsFunding(NetworkView asking, _, _) -> asking;
            case Outcome.Ignored _ -> view;
            case Outcome.Rejected rejected -> throw new AssertionError(rejected.reason());
        };
    }

    private static ChannelAnnouncement channel(ShortChannelId id, Party one, Party other) {
        if (one.id().compareTo(other.id()) > 0) {
            return channel(id, other, one);
        }
        ChannelAnnouncement plain = LocalGossip.unsigned(Party.CHAIN, id, features(), one.id(), other.id(),
                one.fundingKey().publicKey(), other.fundingKey().publicKey());
        Signature none = plain.nodeSignature1();
        Bytes32 hash = GossipSigning.signedHash(padded(plain, none, none, none, none));
        return padded(plain, Secp256k1.sign(hash, one.nodeKey()), Secp256k1.sign(hash, other.nodeKey()),
                Secp256k1.sign(hash, one.fundingKey()), Secp256k1.sign(hash, other.fundingKey()));
    }

    private static ChannelAnnouncement padded(ChannelAnnouncement m, Signature... signatures) {
        return new ChannelAnnouncement(signatures[0], signatures[1], signatures[2], signatures[3], m.features(),
                m.chainHash(), m.shortChannelId(), m.nodeId1(), m.nodeId2(), m.bitcoinKey1(), m.bitcoinKey2(), extra());
    }

    private static ChannelUpdate update(ShortChannelId id, Party signer, Party other, long now) {
        ChannelUpdate plain = signer.updates(id, other, now);
        Bytes32 hash = GossipSigning.signedHash(padded(plain, plain.signature()));
        return padded(plain, Secp256k1.sign(hash, signer.nodeKey()));
    }

    private static ChannelUpdate padded(ChannelUpdate m, Signature signature) {
        return new ChannelUpdate(signature, m.chainHash(), m.shortChannelId(), m.timestamp(), m.messageFlags(),
                m.channelFlags(), m.cltvExpiryDelta(), m.htlcMinimumMsat(), m.feeBaseMsat(),
                m.feeProportionalMillionths(), DUST_SAT * 1_000, extra());
    }

    private static NodeAnnouncement node(Party signer, long now) {
        NodeAnnouncement plain = signer.announcesItself(now, "");
        Bytes32 hash = GossipSigning.signedHash(padded(plain, plain.signature()));
        return padded(plain, Secp256k1.sign(hash, signer.nodeKey()));
    }

    private static NodeAnnouncement padded(NodeAnnouncement m, Signature signature) {
        byte[] unknownAddress = new byte[LONGEST];
        Arrays.fill(unknownAddress, (byte) 99);
        return new NodeAnnouncement(signature, features(), m.timestamp(), m.nodeId(), m.rgbColor(), m.alias(),
                Bytes.wrap(unknownAddress), extra());
    }

    private static Features features() {
        return Features.of(8 * LONGEST - 1);
    }

    /** One record of an odd type. */
    private static Bytes extra() {
        return Bytes.wrap(ByteBuffer.allocate(LONGEST).put((byte) 1).put((byte) 0xfd).putShort((short) (LONGEST - 4))
                .array());
    }

    /** Java gives up all that it may before it says that an array does not fit. */
    private static long neededBytes() {
        assertThatThrownBy(() -> Reference.reachabilityFence(new long[(int) (Runtime.getRuntime().maxMemory() / 8)]))
                .isInstanceOf(OutOfMemoryError.class);
        return heapBytes();
    }

    /** The serial collector leaves some of the dead in place, except every fourth time. */
    private static long heapBytes() {
        return IntStream.range(0, 4).mapToLong(_ -> {
            System.gc();
            return ManagementFactory.getMemoryMXBean().getHeapMemoryUsage().getUsed();
        }).min().orElseThrow();
    }
}
