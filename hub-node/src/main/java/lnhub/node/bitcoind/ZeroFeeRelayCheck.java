package lnhub.node.bitcoind;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.List;
import java.util.Optional;
import lnhub.actors.chain.ChainException;
import lnhub.actors.chain.Published;
import lnhub.protocol.transactions.Truc;
import lnhub.protocol.units.Bytes;

/**
 * Whether bitcoind relays zero-fee commitments. Asked only at start: refusing a bitcoind later would leave all other
 * channels unenforced as well.
 */
public final class ZeroFeeRelayCheck {
    /** What gives Bitcoin Knots the policy of Bitcoin Core for version 3 and ephemeral dust. */
    public static final List<String> KNOTS_OPTIONS =
            List.of("-mempooltruc=enforce", "-permitephemeral=anchor,send,dust", "-subdustfeepenalty=0");
    /** Version 29.0 is the first that relays ephemeral dust. */
    private static final int MIN_VERSION = 290_000;
    private static final String SETTING = "hub.channel.zero-fee-commitments";
    /**
     * Version 3, with an anchor of 1 sat and a P2WPKH output. Its input does not exist, and bitcoind looks at outputs
     * first: any other refusal than for that input is one of policy. No call shows Knots' -permitephemeral.
     */
    private static final Bytes PROBE = Bytes.fromHex("03000000" + "01" + "01".repeat(32) + "00000000" + "00"
            + "fdffffff" + "02" + "0100000000000000" + "04" + Truc.ANCHOR_SCRIPT.toHex()
            + "a086010000000000" + "160014" + "01".repeat(20) + "00000000");

    private ZeroFeeRelayCheck() {
    }

    /** @throws ChainException REFUSED when it does not, with the remedy */
    static void verify(BitcoindNode node) throws InterruptedException {
        JsonNode network = node.ask("getnetworkinfo");
        String name = network.path("subversion").asText();
        int version = network.path("version").asInt();
        if (version < MIN_VERSION) {
            throw refused(name + " is version " + version / 10_000 + "." + version / 100 % 100,
                    "upgrade it to version " + MIN_VERSION / 10_000 + " or newer");
        }
        String remedy = "run Bitcoin Core with its default policy, or Bitcoin Knots with "
                + String.join(" ", KNOTS_OPTIONS);
        // Only Knots has this field. Unless it enforces TRUC, it takes no parent below the minimum relay feerate.
        String truc = node.ask("getmempoolinfo").path("truc_policy").asText("enforce");
        if (!truc.equals("enforce")) {
            throw refused(name + " has the TRUC policy \"" + truc + "\"", remedy);
        }
        Optional<Published.Rejected> refusal =
                node.refusal(PROBE).filter(rejected -> rejected.cause() == Published.Cause.INVALID);
        if (refusal.isPresent()) {
            throw refused(name + " refuses an anchor of 1 sat (" + refusal.get().reason() + ")", remedy);
        }
    }

    private static ChainException refused(String finding, String remedy) {
        return new ChainException(ChainException.Kind.REFUSED, "bitcoind " + finding
                + " and would not relay zero-fee commitments: " + remedy + ". Only a node without such channels can"
                + " do with " + SETTING + " = false instead");
    }
}
