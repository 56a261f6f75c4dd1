package lnhub.protocol.tower;

import lnhub.protocol.units.Bytes;
import lnhub.protocol.units.Bytes32;
import lnhub.protocol.wire.Features;

/** A message between a watchtower and its client. After {@link Init} a connection creates, updates or deletes. */
public sealed interface TowerMessage {
    int OK = 0;
    /** The answer to {@link CreateSession} for a session that has updates. It says how many. */
    int ALREADY_EXISTS = 60;
    int UNKNOWN_SESSION = 80;

    /** Feature bits: sessions without a reward for the tower, and anchor channels. */
    int ALTRUIST_SESSIONS = 0;
    int ANCHOR_COMMITMENTS = 2;

    record Init(Features features, Bytes32 chainHash) implements TowerMessage {
    }

    record Failure(int code, Bytes data) implements TowerMessage {
    }

    /** Without a reward. The key with which the client has connected is the session's id. */
    record CreateSession(int blobType, int maxUpdates, long feeratePerKw) implements TowerMessage {
    }

    record CreateSessionReply(int code, int lastApplied, Bytes data) implements TowerMessage {
    }

    /**
     * @param sequence counts from 1 in each session
     * @param lastApplied the last sequence number that the tower has confirmed
     * @param complete whether the tower is to hang up after its reply
     */
    record StateUpdate(int sequence, int lastApplied, boolean complete, JusticeBlob blob) implements TowerMessage {
    }

    record StateUpdateReply(int code, int lastApplied) implements TowerMessage {
    }

    record DeleteSession() implements TowerMessage {
    }

    record DeleteSessionReply(int code) implements TowerMessage {
    }

    static String describe(int code) {
        return "code " + code + switch (code) {
            case 40 -> " (temporary failure)";
            case 50 -> " (permanent failure)";
            case 61 -> " (max-updates is refused)";
            case 62 -> " (it wants a reward)";
            case 63 -> " (the feerate is refused)";
            case 64 -> " (anchor channels are refused)";
            case 70, 72 -> " (sequence numbers differ)";
            case 71 -> " (the session is used up)";
            default -> "";
        };
    }
}
