package lnhub.ops.service.wallet;

import java.util.List;
import lnhub.actors.services.Refusals;
import lnhub.ops.api.Requests;
import lnhub.ops.lnrpc.OutPoint;
import lnhub.protocol.transactions.CoinChoice;

/** Which coins shall pay, as clients of lnd say it. The node's wallet takes coins once a block has them. */
public final class CoinWishes {
    /** Mempools take no transaction that is much larger. */
    private static final int MOST_COINS = 500;

    private CoinWishes() {
    }

    public static CoinChoice choice(int minConfs, boolean spendUnconfirmed, List<OutPoint> outpoints) {
        Requests.within("the number of outpoints", outpoints.size(), 0, MOST_COINS);
        List<lnhub.protocol.transactions.OutPoint> coins =
                outpoints.stream().map(coin -> PsbtMessages.outPoint("outpoints", coin)).toList();
        if (coins.stream().distinct().count() < coins.size()) {
            throw Refusals.invalid("selected outpoints contain duplicate values");
        }
        return new CoinChoice(coins, leastConfirmations(minConfs, spendUnconfirmed));
    }

    /** Whoever allows coins that no block has yet allows others, too: those pay. */
    public static int leastConfirmations(int minConfs, boolean spendUnconfirmed) {
        if (minConfs < 0) {
            throw Refusals.invalid("min_confs: minimum number of confirmations must be a non-negative number");
        }
        if (minConfs > 0 && spendUnconfirmed) {
            throw Refusals.invalid("SpendUnconfirmed set to true with MinConfs > 0");
        }
        return Math.max(1, minConfs);
    }
}
