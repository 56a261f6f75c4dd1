package lnhub.actors.api;

import java.util.List;
import java.util.concurrent.CompletionStage;
import lnhub.protocol.units.ShortChannelId;

/** What has lately become of the HTLCs that peers have brought, in all processes. */
public interface RecentForwardsApi {
    /** The newest first. */
    CompletionStage<List<Forward>> latest(int forwards);

    /** Of the last 24 hours; a few seconds late. */
    CompletionStage<List<Failures>> failures();

    /**
     * @param code of BOLT 4; 0 where a later node has failed them
     * @param channel by which they were to leave; 0 if there is none
     */
    record Failures(int code, HtlcEvent.Cause cause, ShortChannelId channel, long times) {
    }
}
