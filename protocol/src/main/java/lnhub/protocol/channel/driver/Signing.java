package lnhub.protocol.channel.driver;

import java.util.ArrayList;
import java.util.List;
import java.util.function.BiFunction;
import java.util.function.Function;
import lnhub.protocol.channel.AwaitingSignature;
import lnhub.protocol.channel.ChannelState;
import lnhub.protocol.channel.Effect;
import lnhub.protocol.channel.Live;
import lnhub.protocol.channel.commitment.Commitments;
import lnhub.protocol.channel.commitment.View;
import lnhub.protocol.signer.CommitmentTransactions;
import lnhub.protocol.signer.NodeSigner;
import lnhub.protocol.signer.SignerAnswer;
import lnhub.protocol.signer.SignerRequest;
import lnhub.protocol.signer.Unsigned;
import lnhub.protocol.units.Bytes;
import lnhub.protocol.wire.Message;

/** Turns the effects of a decision into requests to the signer, and its answers into the effects that are run. */
public final class Signing {
    private Signing() {
    }

    public static List<SignerRequest> requests(List<? extends Effect> effects) {
        List<SignerRequest> requests = new ArrayList<>();
        effects.forEach(effect -> requests.addAll(requests(effect)));
        return requests;
    }

    private static List<SignerRequest> requests(Effect effect) {
        return switch (effect) {
            case Effect.SignBinding(Unsigned unsigned) -> unsigned.requests();
            case Effect.Sign(Unsigned unsigned) -> unsigned.requests();
            case Effect.TellSigner(SignerRequest request) -> List.of(request);
            default -> List.of();
        };
    }

    /** What the signer must know of a stored state. A crash may have come between the last write and its requests. */
    public static List<Effect> afterRecovery(ChannelState state, boolean validating) {
        List<SignerRequest> requests = new ArrayList<>();
        if (state instanceof Live live && !live.isLost() && !(live instanceof AwaitingSignature)) {
            Commitments commitments = live.funded().commitments();
            long revoked = commitments.remote().number() - 1;
            if (revoked >= 0) {
                commitments.secrets().get(revoked)
                        .ifPresent(secret -> requests.add(new SignerRequest.ValidateRevocation(revoked, secret)));
            }
            commitments.fundings().stream().filter(_ -> live.maySignLater())
                    .forEach(funding -> requests.add(CommitmentTransactions.currentLocal(commitments.on(funding))));
            if (validating && live.maySignLater()) {
                requests.addAll(lastRound(commitments));
            }
        }
        return requests.stream().<Effect>map(Effect.TellSigner::new).toList();
    }

    /** The peer need not ask for these again, and the signer's accounts wait for them. Proposals are gone. */
    private static List<SignerRequest> lastRound(Commitments commitments) {
        List<SignerRequest> requests = new ArrayList<>();
        if (commitments.localNumber() > 0) {
            requests.add(new SignerRequest.RevokeLocalCommitment(commitments.localNumber() - 1));
        }
        if (commitments.remote().awaitingRevocation()) {
            CommitmentTransactions.batch(commitments, View.REMOTE_SIGNED)
                    .forEach(message -> requests.addAll(message.requests()));
        }
        requests.add(CommitmentTransactions.reserve(commitments.remote().signedNumber(), List.of()));
        return requests;
    }

    /**
     * @param answers to the {@link #requests} of these effects
     * @param store gets each transaction that is now signed, and returns the effects that take its place
     */
    public static List<Effect> signed(List<? extends Effect> effects, List<SignerAnswer> answers, NodeSigner node,
            BiFunction<Unsigned.Transaction, Bytes, List<? extends Effect>> store) {
        List<Effect> signed = new ArrayList<>(effects.size());
        int next = 0;
        for (Effect effect : effects) {
            int first = next;
            next += requests(effect).size();
            List<SignerAnswer> its = answers.subList(first, next);
            signed.addAll(switch (effect) {
                case Effect.SignBinding(Unsigned it) -> signed(it, its, node, Effect.SendBinding::new, store);
                case Effect.Sign(Unsigned it) -> signed(it, its, node, Effect.Send::new, store);
                case Effect.TellSigner _ -> List.<Effect>of();
                default -> List.of(effect);
            });
        }
        return signed;
    }

    private static List<? extends Effect> signed(Unsigned unsigned, List<SignerAnswer> answers, NodeSigner node,
            Function<Message, Effect> send, BiFunction<Unsigned.Transaction, Bytes, List<? extends Effect>> store) {
        for (SignerAnswer answer : answers) {
            if (answer instanceof SignerAnswer.Refused refusal) {
                return refused(unsigned, refusal);
            }
        }
        return switch (unsigned) {
            case Unsigned.ToPeer message -> List.of(send.apply(message.signed(answers)));
            case Unsigned.Revocation revocation -> List.of(send.apply(revocation.signed(answers)));
            case Unsigned.AnnouncementHalf half -> List.of(send.apply(half.signed(answers, node)));
            case Unsigned.Announcement both -> List.of(new Effect.AnnounceChannel(both.signed(answers, node),
                    both.funding().capacitySat(), both.funding().outPoint()));
            case Unsigned.Transaction transaction -> store.apply(transaction, transaction.signed(answers));
        };
    }

    /**
     * Rare, since whatever a budget can prevent is approved beforehand. A transaction is asked for again at a later
     * tick. The peer waits for a message, so it is asked for again over a new connection.
     */
    private static List<Effect> refused(Unsigned unsigned, SignerAnswer.Refused refusal) {
        if (unsigned instanceof Unsigned.Sweep) {
            return refusal.rule().awaitsChain() ? List.of() : List.of(new Effect.Alert(refusal.text()));
        }
        List<Effect> effects = new ArrayList<>(List.of(new Effect.Alert(refusal.text()),
                new Effect.Answer(new Effect.Outcome.Refused(refusal.text()))));
        boolean isAwaited = unsigned instanceof Unsigned.Revocation || unsigned instanceof Unsigned.ToPeer message
                && !(message.requests().getFirst() instanceof SignerRequest.SignClosing);
        if (isAwaited) {
            effects.add(new Effect.Disconnect("we cannot sign now"));
        }
        return effects;
    }
}
