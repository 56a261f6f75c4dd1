package lnhub.node.sandbox.processes;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.util.List;
import java.util.SplittableRandom;
import java.util.concurrent.FutureTask;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(value = 120, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
class LoadBalancerTest {
    private final LoadBalancer balancer = new LoadBalancer();
    private final ServerSocket process = new ServerSocket(0, 8, InetAddress.getLoopbackAddress());
    private final InetSocketAddress there = (InetSocketAddress) process.getLocalSocketAddress();

    LoadBalancerTest() throws IOException {
        balancer.behind(List.of(there));
    }

    @AfterEach
    void close() throws IOException {
        balancer.close();
        process.close();
    }

    private Socket dial() throws IOException {
        return new Socket(balancer.address().getAddress(), balancer.address().getPort());
    }

    @Test
    void allThatWasSaidBeforeTheEndArrives() throws Exception {
        byte[] said = new byte[20 << 20];
        new SplittableRandom(1).nextBytes(said);
        FutureTask<Void> saying = new FutureTask<>(() -> {
            try (Socket peer = dial()) {
                peer.getOutputStream().write(said);
            }
            return null;
        });
        Thread.startVirtualThread(saying);
        try (Socket accepted = process.accept()) {
            assertThat(accepted.getInputStream().readAllBytes()).isEqualTo(said);
        }
        saying.get();
    }

    @Test
    void aProcessThatDoesNotListenIsPassedOver() throws IOException {
        try (Socket deaf = new Socket()) {
            deaf.bind(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0));
            balancer.behind(List.of((InetSocketAddress) deaf.getLocalSocketAddress(), there));
            try (Socket peer = dial(); Socket accepted = process.accept()) {
                peer.getOutputStream().write(7);

                assertThat(accepted.getInputStream().read()).isEqualTo(7);
                assertThat(balancer.led()).containsEntry(accepted.getPort(), there);
            }
        }
    }

    @Test
    void whoIsRefusedIsCutOffAtBothEnds() throws IOException {
        try (Socket peer = dial(); Socket accepted = process.accept()) {
            balancer.refuse(anybody -> true);

            assertThat(peer.getInputStream().read()).isEqualTo(-1);
            assertThat(accepted.getInputStream().read()).isEqualTo(-1);
        }
    }
}
