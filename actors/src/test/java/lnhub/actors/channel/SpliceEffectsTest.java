package lnhub.actors.channel;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import lnhub.persistence.kryo.Capability;
import lnhub.persistence.kryo.ClusterVersion;
import lnhub.protocol.channel.Command;
import lnhub.protocol.channel.Effect;
import lnhub.protocol.channel.kit.SplicedPair;
import org.junit.jupiter.api.Test;

/** What a channel asks of its node for a splice. */
class SpliceEffectsTest {
    @Test
    void nothingIsSignedWhileItsTxidCannotBeStored() {
        SplicedPair channel = new SplicedPair();
        channel.bob.prepares = false;
        channel.alice.spliceOut(100_000);
        channel.exchange();
        List<Command> told = new ArrayList<>();
        ClusterVersion before = new ClusterVersion(Capability.USED_SPLICE_TXIDS.clusterVersion() - 1);

        // Without services: neither the wallet nor bitcoind may be asked.
        new SpliceEffects(channel.bob.end.ref, null, before, told::add)
                .run(new Effect.PrepareSplice(channel.bob.preparing.orElseThrow()));

        assertThat(told).singleElement().isInstanceOfSatisfying(Command.SpliceUnprepared.class,
                refused -> assertThat(refused.reason()).contains("commit-version"));
    }
}
