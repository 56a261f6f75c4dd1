package lnhub.actors.wakeup;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Set;
import java.util.stream.IntStream;
import lnhub.protocol.crypto.Hashes;
import lnhub.protocol.crypto.PrivateKey;
import lnhub.protocol.crypto.PublicKey;
import lnhub.protocol.units.Bytes32;
import lnhub.protocol.units.ChannelRef;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class WakingOrderTest {
    private final Deque<Runnable> later = new ArrayDeque<>();
    private final Deque<Runnable> ends = new ArrayDeque<>();
    private final WakingOrder order = new WakingOrder(ends::add, later::add);
    private final List<ChannelRef> woken = new ArrayList<>();
    private final List<ChannelRef> all = IntStream.range(0, 100)
            .mapToObj(i -> new ChannelRef(Hashes.sha256(new byte[] {(byte) i}))).toList();

    @BeforeEach
    void allCome() {
        order.busy(Set.of(all.get(98), all.get(99)));
        all.forEach(ref -> order.enter(ref, () -> woken.add(ref)));
    }

    private void letTimePass() {
        while (!later.isEmpty()) {
            later.remove().run();
        }
    }

    @Test
    void theBusyOnesWaitForNobodyAndTheOthersForThem() {
        int atOnce = woken.size() - 2;
        assertThat(woken.subList(0, atOnce)).as("who found nobody else").isEqualTo(all.subList(0, atOnce))
                .hasSizeBetween(1, 50);
        assertThat(woken.subList(atOnce, atOnce + 2)).containsExactly(all.get(98), all.get(99));
        for (int i = 0; i < 10; i++) {
            order.done(woken.get(i));
        }
        letTimePass();
        assertThat(woken).as("busy ones still wake up").hasSize(atOnce + 2);
        order.done(all.get(98));
        order.done(all.get(99));
        assertThat(woken).hasSize(atOnce + 2 + 10);
        for (int i = 0; i < woken.size(); i++) {
            order.done(woken.get(i));
        }
        assertThat(woken).hasSize(100).doesNotHaveDuplicates();
        assertThat(order.isOver()).isTrue();
    }

    @Test
    void othersWaitUntilNoMoreCome() {
        int before = woken.size();
        List.copyOf(woken).forEach(order::done);
        assertThat(woken).hasSize(before);
        letTimePass();
        assertThat(woken).hasSizeGreaterThan(before);
    }

    @Test
    void whoSomebodyWaitsForWakesUpAtOnce() {
        order.hurry(all.get(90));
        assertThat(woken).last().isEqualTo(all.get(90));
        order.hurry(all.get(90));
        assertThat(woken).doesNotHaveDuplicates();
    }

    /** Each is read from the journal, and wakes its channels: with thousands of them the busy ones wait for that. */
    @Test
    void peersWithoutABusyChannelComeAfterThoseAndBeforeTheOtherChannels() {
        PublicKey idle = PrivateKey.wrap(Hashes.sha256(new byte[] {1}).toArray()).publicKey();
        PublicKey busy = PrivateKey.wrap(Hashes.sha256(new byte[] {2}).toArray()).publicKey();
        order.busy(Set.of(all.get(98), all.get(99), ChannelRef.with(busy.toArray(), Bytes32.ZEROES)));
        List<PublicKey> introduced = new ArrayList<>();
        Runnable over = order.connected(idle, () -> introduced.add(idle));
        order.connected(busy, () -> introduced.add(busy));
        assertThat(introduced).containsExactly(busy);
        letTimePass();
        order.done(all.get(98));
        assertThat(introduced).containsExactly(busy);
        int before = woken.size();
        order.done(all.get(99));
        order.done(woken.getFirst());
        assertThat(introduced).containsExactly(busy, idle);
        assertThat(woken).hasSize(before);
        over.run();
        assertThat(woken).hasSize(before + 1);
    }

    @Test
    void peersWaitForNobodyWhoHasLeft() {
        List<PublicKey> introduced = new ArrayList<>();
        PublicKey peer = PrivateKey.wrap(Hashes.sha256(new byte[] {1}).toArray()).publicKey();
        order.connected(peer, () -> introduced.add(peer));
        order.connected(peer, () -> introduced.add(peer)).run();
        letTimePass();
        all.forEach(order::done);
        assertThat(introduced).as("but not who has left itself").containsExactly(peer);
        order.connected(peer, () -> introduced.add(peer));
        assertThat(introduced).hasSize(2);
    }

    /** Each open_channel of a stranger's makes an entity that comes here, refused or not. */
    @Test
    void whoeverComesMeanwhileKeepsNobodyAsleep() {
        for (int i = 0; i < 300; i++) {
            ChannelRef stranger = new ChannelRef(Hashes.sha256(new byte[] {1, (byte) (i >> 8), (byte) i}));
            order.enter(stranger, () -> order.done(stranger));
            if (!later.isEmpty()) {
                later.remove().run();
            }
            List.copyOf(woken).forEach(order::done);
        }
        assertThat(woken).containsAll(all);
    }

    /** Each new key is a new peer. Who sleeps does not see what happens to its money on chain. */
    @Test
    void strangersWhoConnectAllTheTimeKeepNoChannelAsleep() {
        letTimePass();
        Deque<Runnable> strangers = new ArrayDeque<>();
        for (int i = 0; i < 1_500; i++) {
            byte[] key = Hashes.sha256(new byte[] {1, (byte) (i >> 8), (byte) i}).toArray();
            strangers.add(order.connected(PrivateKey.wrap(key).publicKey(), () -> { }));
            if (strangers.size() > 100) {
                strangers.remove().run();
                List.copyOf(woken).forEach(order::done);
            }
        }
        assertThat(woken).containsAll(all);
    }

    @Test
    void norDoThoseWhoMakeTheirTurnsLast() {
        letTimePass();
        for (int i = 0; i < 100; i++) {
            order.connected(PrivateKey.wrap(Hashes.sha256(new byte[] {1, (byte) i}).toArray()).publicKey(), () -> { });
        }
        for (int i = 0; i < woken.size(); i++) {
            order.done(woken.get(i));
        }
        assertThat(woken).containsAll(all);
    }

    /** Its shard has moved away and back, say. */
    @Test
    void whoComesBackWithinItsTurnWakesUpAgain() {
        ChannelRef back = woken.getFirst();
        order.done(back);
        order.enter(back, () -> woken.add(back));
        ends.removeFirst().run();
        letTimePass();
        for (int i = 1; i < woken.size(); i++) {
            order.done(woken.get(i));
        }
        assertThat(woken).hasSize(101);
        assertThat(woken.stream().filter(back::equals)).hasSize(2);
    }

    @Test
    void whoLeavesWhileItWaitsIsNotWoken() {
        order.done(all.get(90));
        letTimePass();
        for (int i = 0; i < woken.size(); i++) {
            order.done(woken.get(i));
        }
        assertThat(woken).hasSize(99).doesNotContain(all.get(90));
        assertThat(order.isOver()).isTrue();
    }
}
