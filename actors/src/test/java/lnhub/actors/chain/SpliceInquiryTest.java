package lnhub.actors.chain;

import static org.assertj.core.api.Assertions.assertThat;

import lnhub.protocol.transactions.OutPoint;
import lnhub.protocol.units.Bytes32;
import org.junit.jupiter.api.Test;

/** Blocks are held back from a channel whose splice is said to be gone, until it has asked again. */
class SpliceInquiryTest {
    private final Inquiry inquiry = Inquiry.anew(new OutPoint(Bytes32.ZEROES, 0));

    /** A splice that was spent before it was first looked up is taken for gone, and the channel knows better. */
    @Test
    void aChannelThatIsClosedOnTheSpliceIsAnsweredByItsNextQuestionForOutputs() {
        assertThat(inquiry.asksForOutputs()).isTrue();
        inquiry.lookingUp();
        inquiry.lookedUp(100, false);
        assertThat(inquiry.asksForOutputs()).isFalse();

        inquiry.toldSpliceIsGone();
        assertThat(inquiry.holdsBlocksBack()).isTrue();

        assertThat(inquiry.asksForOutputs()).as("it is looked up again").isTrue();
        inquiry.lookingUp();
        inquiry.lookedUp(100, false);
        assertThat(inquiry.holdsBlocksBack()).isFalse();
    }
}
