package lnhub.load.calls;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.IOException;
import java.security.SecureRandom;
import java.util.Base64;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import lnhub.ops.access.ClientAccess;
import lnhub.protocol.units.Bytes32;

/**
 * Fills in a call's {@code $name}, or {@code $name:64} for hexadecimal bytes in base 64. What a call uses up, such as
 * an invoice to pay, is made for each.
 */
final class Placeholders {
    private static final Pattern PLACEHOLDER = Pattern.compile("\\$([a-z_]+)(:64)?");
    private static final String MESSAGE = "'msg':'aGVsbG8='";
    private static final int HASH_BYTES = 32;

    private final TimedNode node;
    private final TimedNode peer;
    private final Regtest chain;
    private final Optional<RealGraph> graph;
    private final SecureRandom random = new SecureRandom();
    private final Map<String, String> constants = new HashMap<>();
    /** Channels that a call was told to close. */
    private final Set<String> closing = new HashSet<>();
    private int routes;

    Placeholders(TimedNode node, TimedNode peer, Regtest chain, Optional<RealGraph> graph) {
        this.node = node;
        this.peer = peer;
        this.chain = chain;
        this.graph = graph;
    }

    String fill(String text) throws IOException, InterruptedException {
        Map<String, String> values = new HashMap<>();
        for (MatchResult found : PLACEHOLDER.matcher(text).results().toList()) {
            if (!values.containsKey(found.group(1))) {
                values.putAll(values(found.group(1)));
            }
        }
        return PLACEHOLDER.matcher(text).replaceAll(found -> {
            String value = values.get(found.group(1));
            return Matcher.quoteReplacement(found.group(2) == null ? value : base64(value));
        });
    }

    /** With those that belong to it. */
    private Map<String, String> values(String name) throws IOException, InterruptedException {
        return switch (name) {
            case "random" -> Map.of(name, randomHex());
            case "new_invoice" -> Map.of(name, invoice(node).path("payment_request").asText());
            case "new_hash" -> Map.of(name, hex(invoice(node).path("r_hash")));
            case "peer_invoice" -> Map.of(name, invoice(peer).path("payment_request").asText());
            case "paid_hash" -> Map.of(name, ask("Router/SendPaymentV2", fill("'payment_request':'$peer_invoice',"
                    + "'timeout_seconds':60")).path("payment_hash").asText());
            case "far_node" -> Map.of(name, graph.orElseThrow().payee(routes++));
            case "spare_txid" -> spareChannel();
            default -> {
                if (!constants.containsKey(name)) {
                    constants.put(name, constant(name));
                }
                yield Map.of(name, constants.get(name));
            }
        };
    }

    private String constant(String name) throws IOException, InterruptedException {
        return switch (name) {
            case "self" -> node.id();
            case "peer" -> peer.id();
            case "large_node" -> graph.orElseThrow().largest();
            case "chan_id" -> channels().getFirst().path("chan_id").asText();
            case "chan_txid" -> channels().getFirst().path("channel_point").asText().split(":")[0];
            case "chan_index" -> channels().getFirst().path("channel_point").asText().split(":")[1];
            case "invoice" -> fill("$new_invoice");
            case "hash" -> fill("$new_hash");
            case "payment" -> fill("$paid_hash");
            case "foreign_address" -> chain.address();
            case "address" -> ask("Lightning/NewAddress", "").path("address").asText();
            case "utxo_txid" -> utxo().path("txid_str").asText();
            case "utxo_index" -> utxo().path("output_index").asText("0");
            case "utxo_hash" -> Bytes32.fromHex(fill("$utxo_txid")).reversed().toHex();
            case "block" -> Bytes32.fromHex(node.info().path("block_hash").asText()).reversed().toHex();
            case "signature" -> ask("Lightning/SignMessage", MESSAGE).path("signature").asText();
            case "key_signature" -> hex(ask("Signer/SignMessage", MESSAGE + ",'key_loc':{'key_family':6}")
                    .path("signature"));
            case "address_signature" -> ask("WalletKit/SignMessageWithAddr", MESSAGE + fill(",'addr':'$address'"))
                    .path("signature").asText();
            case "backup" -> hex(ask("Lightning/ExportAllChannelBackups", "")
                    .at("/multi_chan_backup/multi_chan_backup"));
            case "macaroon" -> ClientAccess.of(node.addresses().folder()).macaroon().orElseThrow();
            default -> throw new IllegalArgumentException("no placeholder is called " + name);
        };
    }

    private JsonNode ask(String method, String fields) throws IOException {
        return node.api().ask(method, "{" + fields + "}");
    }

    private static JsonNode invoice(TimedNode payee) throws IOException {
        return payee.api().ask("Lightning/AddInvoice", "{'value':1000}");
    }

    /** Those with the peer, the largest first. */
    private List<JsonNode> channels() throws IOException, InterruptedException {
        return ask("Lightning/ListChannels", fill("'peer':'$peer:64'")).path("channels").valueStream()
                .sorted(Comparator.comparingLong(channel -> -channel.path("capacity").asLong())).toList();
    }

    /** A channel that an earlier row has opened, or a new one. */
    private Map<String, String> spareChannel() throws IOException, InterruptedException {
        Optional<String> spare = channels().stream().skip(1).filter(channel -> channel.path("active").asBoolean())
                .map(channel -> channel.path("channel_point").asText()).filter(closing::add).findFirst();
        if (spare.isEmpty()) {
            NodeRun.open(node, peer, chain, NodeRun.SMALL_CHANNEL_SAT);
            return spareChannel();
        }
        return Map.of("spare_txid", spare.get().split(":")[0], "spare_index", spare.get().split(":")[1]);
    }

    private JsonNode utxo() throws IOException {
        return ask("WalletKit/ListUnspent", "'min_confs':1,'max_confs':1000000").path("utxos").valueStream()
                .map(utxo -> utxo.path("outpoint")).min(Comparator.comparing(JsonNode::toString)).orElseThrow();
    }

    private String randomHex() {
        byte[] bytes = new byte[HASH_BYTES];
        random.nextBytes(bytes);
        return HexFormat.of().formatHex(bytes);
    }

    private static String hex(JsonNode base64) {
        return HexFormat.of().formatHex(Base64.getDecoder().decode(base64.asText()));
    }

    private static String base64(String hex) {
        return Base64.getEncoder().encodeToString(HexFormat.of().parseHex(hex));
    }
}
