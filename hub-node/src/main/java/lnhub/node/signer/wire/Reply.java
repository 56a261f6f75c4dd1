package lnhub.node.signer.wire;

import java.util.List;
import lnhub.protocol.signer.SignerAnswer;
import lnhub.protocol.signer.SignerStatus;

/** The signer's reply to a {@link Call}. */
public sealed interface Reply {

    /** One for each request, in their order. */
    record Answers(List<SignerAnswer> answers) implements Reply {
    }

    /** The call could not be decoded. The refusal stands for each of its requests. */
    record Malformed(SignerAnswer.Refused refused) implements Reply {
    }

    record Current(SignerStatus status) implements Reply {
    }
}
