package lnhub.protocol.channel;

import java.util.HashMap;
import java.util.Map;
import lnhub.protocol.units.Bytes32;

/**
 * Who of several channels gets a coin that comes free. While something that is due finds none, expired HTLCs of ours
 * that are worth less ask for none: each wants a coin of its own, and they would take one after the other. Any thread
 * may call.
 */
public final class CoinTurns {
    /** What a request for coins is for. */
    public enum Need {
        /** What the peer can take for good within a few blocks. */
        DUE,
        /** A first transaction for HTLCs of ours that have expired: there is time until those upstream do. */
        EXPIRED,
        OTHER
    }

    private record Lack(long worthSat, int height) {
    }

    /** Only those of this block and the last: who still lacks a coin has asked again. */
    private final Map<Bytes32, Lack> lacks = new HashMap<>();

    /** Whether the wallet is not asked now. The channel repeats its request every few seconds. */
    public synchronized boolean mustWait(Effect.ReserveCoins request, int height) {
        lacks.values().removeIf(lack -> Math.abs(height - lack.height) > 1);
        return request.need() == Need.EXPIRED
                && lacks.values().stream().anyMatch(lack -> lack.worthSat > request.worthSat());
    }

    /** @param given whether the wallet had any coin for it */
    public synchronized void answered(Effect.ReserveCoins request, boolean given, int height) {
        if (!given && request.need() == Need.DUE) {
            lacks.put(request.purpose(), new Lack(request.worthSat(), height));
        } else {
            lacks.remove(request.purpose());
        }
    }
}
