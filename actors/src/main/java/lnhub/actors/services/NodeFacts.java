package lnhub.actors.services;

import java.time.Clock;
import java.util.List;
import java.util.Optional;
import lnhub.protocol.channel.limits.ChannelPolicy;
import lnhub.protocol.crypto.PublicKey;
import lnhub.protocol.invoice.InvoiceNetwork;
import lnhub.protocol.units.Bytes;
import lnhub.protocol.units.Bytes32;
import lnhub.protocol.wire.Features;
import org.bitcoinj.base.BitcoinNetwork;
import org.bitcoinj.script.Script;
import org.bitcoinj.script.ScriptException;

/**
 * What does not change about a node while it runs.
 *
 * @param networkName as lnd has it: testnet and testnet4 share their invoices
 * @param chainHash of the genesis block, in internal byte order (BOLT 0)
 * @param uris nodeId@host:port, as the settings have them, or where it listens
 * @param features what it offers in init
 */
public record NodeFacts(PublicKey nodeId, String version, InvoiceNetwork network, String networkName,
        Bytes32 chainHash, List<String> uris, Features features, ChannelPolicy channelPolicy, Clock clock) {

    public NodeFacts {
        uris = List.copyOf(uris);
    }

    /** Empty for a script that has no address. */
    public Optional<String> address(Bytes script) {
        try {
            return Optional.of(Script.parse(script.toArray()).getToAddress(bitcoin(network)).toString());
        } catch (ScriptException | IllegalArgumentException none) {
            return Optional.empty();
        }
    }

    public static BitcoinNetwork bitcoin(InvoiceNetwork network) {
        return switch (network) {
            case MAINNET -> BitcoinNetwork.MAINNET;
            case TESTNET -> BitcoinNetwork.TESTNET;
            case SIGNET -> BitcoinNetwork.SIGNET;
            case REGTEST -> BitcoinNetwork.REGTEST;
        };
    }
}
