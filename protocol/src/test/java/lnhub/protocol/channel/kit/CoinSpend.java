package lnhub.protocol.channel.kit;

import java.util.List;
import lnhub.protocol.claims.FeeInput;
import lnhub.protocol.claims.TestChain;
import lnhub.protocol.transactions.OutPoint;
import lnhub.protocol.transactions.TransactionOutput;
import lnhub.protocol.units.Bytes;

/** Transactions that spend coins of a wallet, and can be replaced. */
public final class CoinSpend {
    private static final Bytes STRANGER = Bytes.fromHex("0014" + "11".repeat(20));
    /** From here on a count takes more than a byte. */
    private static final int LONG_COUNT = 0xfd;

    private CoinSpend() {
    }

    public static TransactionOutput toStranger(long amountSat) {
        return new TransactionOutput(amountSat, STRANGER);
    }

    public static Bytes signed(FeeInput coin, TestNode owner, List<TransactionOutput> outputs) {
        return TestChain.signCoins(unsigned(coin.outPoint(), outputs), owner.key, spent -> coin.amountSat());
    }

    public static Bytes unsigned(OutPoint coin, List<TransactionOutput> outputs) {
        return unsigned(List.of(coin), outputs);
    }

    public static Bytes unsigned(List<OutPoint> coins, List<TransactionOutput> outputs) {
        return unsigned(2, coins, outputs);
    }

    public static Bytes unsigned(int version, List<OutPoint> coins, List<TransactionOutput> outputs) {
        StringBuilder hex = new StringBuilder("%02x000000".formatted(version) + count(coins.size()));
        coins.forEach(coin -> hex.append(coin.txid().toHex())
                .append("%08x".formatted(Integer.reverseBytes(coin.index()))).append("00" + "fdffffff"));
        hex.append(count(outputs.size()));
        for (TransactionOutput output : outputs) {
            hex.append("%016x".formatted(Long.reverseBytes(output.amountSat())))
                    .append(count(output.scriptPubkey().length())).append(output.scriptPubkey().toHex());
        }
        return Bytes.fromHex(hex + "00000000");
    }

    private static String count(int count) {
        return count < LONG_COUNT ? "%02x".formatted(count) : "fd%04x".formatted(Short.reverseBytes((short) count));
    }
}
