package lnhub.ops.service.funding;

import io.grpc.stub.StreamObserver;
import java.util.Optional;
import lnhub.actors.acceptor.AcceptorRequest;
import lnhub.actors.acceptor.Acceptors;
import lnhub.actors.acceptor.Acceptors.Acceptor;
import lnhub.actors.api.Updates;
import lnhub.ops.api.OpenStreams;
import lnhub.ops.lnrpc.ChannelAcceptRequest;
import lnhub.ops.lnrpc.ChannelAcceptResponse;

/** A program that decides which channels peers may open: it is asked and answers over one call. */
final class AcceptorCall implements StreamObserver<ChannelAcceptResponse> {
    private Optional<Updates<AcceptorRequest>> questions = Optional.empty();
    private Optional<Acceptor> acceptor = Optional.empty();

    private AcceptorCall() {
    }

    /** @return where the answers come */
    static StreamObserver<ChannelAcceptResponse> begin(Acceptors acceptors, OpenStreams streams,
            StreamObserver<ChannelAcceptRequest> caller) {
        AcceptorCall call = new AcceptorCall();
        streams.<AcceptorRequest, ChannelAcceptRequest>open(caller, questions -> {
            Acceptor acceptor = acceptors.accept(questions);
            call.questions = Optional.of(questions);
            call.acceptor = Optional.of(acceptor);
            return acceptor;
        }, request -> Optional.of(AcceptorMessages.request(request)));
        return call;
    }

    @Override
    public void onNext(ChannelAcceptResponse response) {
        acceptor.ifPresent(asked -> AcceptorMessages.answer(response).ifPresent(asked::answer));
    }

    /** The stream of questions hears of it, too, and ends. */
    @Override
    public void onError(Throwable gone) {
    }

    @Override
    public void onCompleted() {
        questions.ifPresent(Updates::completed);
    }
}
