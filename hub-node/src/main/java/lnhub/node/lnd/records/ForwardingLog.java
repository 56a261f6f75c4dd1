package lnhub.node.lnd.records;

import java.io.IOException;
import java.util.Optional;
import java.util.OptionalLong;
import lnhub.node.lnd.store.LndDatabase;
import lnhub.protocol.units.ShortChannelId;

/** Streams lnd's forwarding history, the oldest first. */
public final class ForwardingLog {
    private static final String BUCKET = "circuit-fwd-log";
    private static final int NANOS_PER_MS = 1_000_000;

    /** @param incomingHtlc its id; lnd keeps that since 0.20 */
    public record Forward(long atMs, ShortChannelId incoming, ShortChannelId outgoing, long amountInMsat,
            long amountOutMsat, OptionalLong incomingHtlc) {
    }

    /** Takes what is read. */
    public interface Sink {
        void accept(Forward forward) throws IOException;
    }

    private ForwardingLog() {
    }

    public static void read(LndDatabase database, Sink sink) throws IOException {
        Fields.forEach(database.channels().bucket(BUCKET), (key, value) -> {
            long atMs = Fields.decode("key in " + BUCKET, Optional.of(key), in -> in.u64("time")) / NANOS_PER_MS;
            sink.accept(Fields.decode("in " + BUCKET, Optional.of(value), in -> new Forward(atMs,
                    in.shortChannelId("incoming channel"), in.shortChannelId("outgoing channel"),
                    Fields.count(in, "amount in"), Fields.count(in, "amount out"),
                    in.isAtEnd() ? OptionalLong.empty() : OptionalLong.of(Fields.count(in, "HTLC id")))));
        });
    }
}
