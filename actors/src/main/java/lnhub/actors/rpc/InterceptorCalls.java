package lnhub.actors.rpc;

import lnhub.actors.api.Refused;
import lnhub.actors.api.Updates;
import lnhub.actors.forward.HoldingRelay;
import lnhub.actors.services.ApiServices;
import lnhub.protocol.channel.HeldForward;

/** Connects the HTLC interceptor. */
public final class InterceptorCalls {
    private final ApiServices services;
    private final ProgramNote note;

    public InterceptorCalls(ApiServices services) {
        this.services = services;
        this.note = new ProgramNote(services);
        forgetAbsentLater();
    }

    private void forgetAbsentLater() {
        services.system().scheduler().scheduleOnce(HoldingRelay.BACK_WITHIN, this::forgetAbsent,
                services.system().executionContext());
    }

    /**
     * Who has not come back by now was taken away, perhaps: the next start need not wait for it. One that was there a
     * moment ago is still waited for, and must be by whichever process starts next.
     */
    void forgetAbsent() {
        if (!services.news().plugins().lately().getAsBoolean()) {
            note.write(false);
        } else if (!services.news().plugins().decided().getAsBoolean()) {
            forgetAbsentLater();
        }
    }

    /**
     * Until it is cancelled, each HTLC that any process would forward is held for it, and fails by itself at
     * {@link HeldForward#failedAt}. There is only one: a second would resume what the first has paid for.
     */
    public Interceptor connect(Updates<HeldForward> forwards) {
        if (services.news().plugins().decided().getAsBoolean()) {
            throw new Refused(Refused.Code.ALREADY_EXISTS, "interceptor already exists");
        }
        note.write(true);
        Interceptor interceptor = Interceptor.start(services, forwards, () -> note.write(false));
        note.repeatWhile(interceptor::isConnected);
        return interceptor;
    }
}
