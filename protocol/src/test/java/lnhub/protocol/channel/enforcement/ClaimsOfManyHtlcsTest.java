package lnhub.protocol.channel.enforcement;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import lnhub.protocol.channel.Command;
import lnhub.protocol.channel.Effect;
import lnhub.protocol.channel.Event;
import lnhub.protocol.channel.OnChain;
import lnhub.protocol.channel.commitment.Settlement;
import lnhub.protocol.channel.kit.ChainEnd;
import lnhub.protocol.channel.kit.ChainedPair;
import lnhub.protocol.channel.kit.Onions;
import lnhub.protocol.channel.kit.Rogue;
import lnhub.protocol.channel.kit.SimLedger;
import lnhub.protocol.transactions.CommitmentFormat;
import lnhub.protocol.units.Bytes;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * One transaction takes hundreds of HTLCs, and a channel is told of each by itself. After each it claimed the rest
 * again: signed, written to the journal and published in vain, and with coins that other channels needed.
 */
@Tag("ci")
class ClaimsOfManyHtlcsTest {
    private static final int HEIGHT = 1_000;
    private static final int HTLCS = 30;

    private final ChainedPair chained = ChainedPair.open(CommitmentFormat.ANCHORS, new SimLedger(HEIGHT));

    @BeforeEach
    void payMany() {
        chained.pair.hold = true;
        for (int payment = 1; payment <= HTLCS; payment++) {
            chained.pair.pay(chained.pair.alice, payment, 20_000_000, HEIGHT + 60);
        }
        chained.pair.exchange();
    }

    private static long claims(ChainEnd end) {
        return end.end.journal.records().stream().flatMap(record -> record.events().stream())
                .filter(Event.ClaimPublished.class::isInstance).count();
    }

    @Test
    void whatACheaterLosesTogetherIsClaimedOnce() {
        Rogue bob = new Rogue(chained.pair.bob.node, chained.pair.bob.ref);
        bob.keep(chained.pair.bob.ref, chained.pair.bob.state());
        chained.pair.pay(chained.pair.alice, HTLCS + 1, 20_000_000, HEIGHT + 60);
        chained.pair.exchange();
        Bytes revoked = bob.kept().getFirst().transaction();
        chained.bob.publish(List.of(revoked));
        chained.bob.mute = true;
        chained.mine(1);
        long claims = claims(chained.alice);
        chained.mine(2);
        assertThat(claims(chained.alice)).isEqualTo(claims);
        assertThat(((OnChain) chained.alice.end.state()).facts().taken()).hasSizeGreaterThan(HTLCS);
    }

    /** For 240 that were 28,920 calls, and no more than 10,000 of all channels may wait for bitcoind. */
    @Test
    void whatABlockHasOneByOneIsNotPublishedAgainAfterEach() {
        chained.pair.disconnect();
        chained.mine(45);
        chained.alice.tell(new Command.ForceClose("test"));
        chained.mine(1);
        tellPreimages();
        List<Effect> effects = new ArrayList<>();
        chained.bob.listener = effects::add;

        assertThat(chained.mine(1)).as("each is due, and goes alone").hasSizeGreaterThanOrEqualTo(HTLCS);

        assertThat(effects.stream().filter(Effect.PublishClaimAgain.class::isInstance).count()).isZero();
    }

    /** After an outage the next peers tell all their preimages at once. */
    @Test
    void preimagesThatComeOneByOneDoNotHaveTheOtherClaimsPublishedAgain() {
        chained.pair.disconnect();
        chained.alice.tell(new Command.ForceClose("test"));
        chained.mine(1);
        List<Effect> effects = new ArrayList<>();
        chained.bob.listener = effects::add;

        tellPreimages();

        assertThat(effects.stream().filter(Effect.PublishClaim.class::isInstance).count()).isEqualTo(HTLCS);
        assertThat(effects.stream().filter(Effect.PublishClaimAgain.class::isInstance).count()).isZero();
    }

    private void tellPreimages() {
        for (int i = 0; i < HTLCS; i++) {
            chained.bob.tell(new Command.Settle(i, new Settlement.Fulfilled(Onions.preimage(i + 1)),
                    Optional.empty()));
        }
    }
}
