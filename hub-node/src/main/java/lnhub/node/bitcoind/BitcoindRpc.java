package lnhub.node.bitcoind;

import com.fasterxml.jackson.core.StreamReadConstraints;
import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.io.IOException;
import java.net.ConnectException;
import java.net.SocketTimeoutException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Base64;
import lnhub.actors.chain.ChainException;
import lnhub.actors.chain.ChainException.Kind;

/**
 * One call to bitcoind at a time, per thread: JSON-RPC 1.0 over HTTP. Every method asked for here may be repeated
 * without harm, so a connection that bitcoind closed while it was idle is simply opened again.
 */
public final class BitcoindRpc implements AutoCloseable {
    /** The largest block, 4,000,000 bytes, is twice as long in hex. */
    private static final int MAX_ANSWER = 16 << 20;
    private static final ObjectMapper MAPPER = mapper();

    private final BitcoindConfig config;
    private final HttpPosts http;
    private volatile String authorization;

    public BitcoindRpc(BitcoindConfig config) {
        this.config = config;
        this.http = new HttpPosts(config.uri(), config.requestTimeout(), MAX_ANSWER);
    }

    private static ObjectMapper mapper() {
        ObjectMapper mapper = new ObjectMapper();
        mapper.getFactory().setStreamReadConstraints(
                StreamReadConstraints.builder().maxStringLength(MAX_ANSWER).maxNestingDepth(50).build());
        return mapper.enable(DeserializationFeature.USE_BIG_DECIMAL_FOR_FLOATS);
    }

    public JsonNode call(String method, Object... params) throws InterruptedException {
        return call(Duration.ZERO, method, params);
    }

    /**
     * @param longer how much longer than usual the answer may take: for methods that wait
     * @throws RpcError       when bitcoind answers with an error
     * @throws ChainException when it does not answer, or does not let us in
     */
    public JsonNode call(Duration longer, String method, Object... params) throws InterruptedException {
        byte[] body = body(method, params);
        HttpPosts.Answer response = send(body, longer, method);
        if (response.status() == 401) {
            authorization = null;
            response = send(body, longer, method);
        }
        return result(method, response);
    }

    private static byte[] body(String method, Object... params) {
        ObjectNode request = MAPPER.createObjectNode().put("jsonrpc", "1.0").put("id", "hub").put("method", method);
        ArrayNode array = request.putArray("params");
        for (Object param : params) {
            array.addPOJO(param);
        }
        return request.toString().getBytes(StandardCharsets.UTF_8);
    }

    private HttpPosts.Answer send(byte[] body, Duration longer, String method) throws InterruptedException {
        try {
            String known = authorization();
            try {
                return http.post(known, body, longer);
            } catch (SocketTimeoutException | ConnectException noSecondChance) {
                throw noSecondChance;
            } catch (IOException brokenOff) {
                HttpPosts.Answer second = http.post(known, body, longer);
                if (second.status() != 200 && method.equals("sendrawtransaction")) {
                    // It may have been taken and relayed the first time: who is told of a refusal pays again.
                    throw brokenOff;
                }
                return second;
            }
        } catch (IOException unreachable) {
            throw new ChainException(Kind.UNREACHABLE, "bitcoind at " + config.uri() + " did not answer " + method
                    + ": " + unreachable, unreachable);
        }
    }

    private String authorization() throws IOException {
        String known = authorization;
        if (known == null) {
            byte[] credentials = config.credentials().userAndPassword().getBytes(StandardCharsets.UTF_8);
            known = "Basic " + Base64.getEncoder().encodeToString(credentials);
            authorization = known;
        }
        return known;
    }

    private JsonNode result(String method, HttpPosts.Answer response) {
        switch (response.status()) {
            case 401, 403 -> throw new ChainException(Kind.UNAUTHORIZED, "bitcoind at " + config.uri()
                    + " refuses us (HTTP " + response.status() + "): check the RPC user and password"
                    + " (HUB_CHAIN_PASSWORD) or the cookie, and rpcallowip, and that an rpcwhitelist has " + method);
            case 503 -> throw new ChainException(Kind.BUSY, "bitcoind at " + config.uri()
                    + " has too many calls queued (rpcworkqueue), or is stopping");
            default -> { }
        }
        if (response.isTooLong()) {
            throw new RpcError(RpcError.TOO_LONG, "the answer to " + method + " has more than " + MAX_ANSWER
                    + " bytes");
        }
        JsonNode answer = json(method, response);
        JsonNode error = answer.path("error");
        if (error.isObject()) {
            throw failure(method, error);
        }
        if (!answer.has("result")) {
            throw notUnderstood(method, response, null);
        }
        return answer.get("result");
    }

    private JsonNode json(String method, HttpPosts.Answer response) {
        try {
            return MAPPER.readTree(response.body());
        } catch (IOException notJson) {
            throw notUnderstood(method, response, notJson);
        }
    }

    private ChainException notUnderstood(String method, HttpPosts.Answer response, IOException cause) {
        return new ChainException(Kind.REFUSED, "what answers at " + config.uri() + " is no bitcoind: HTTP "
                + response.status() + " and no JSON-RPC result to " + method, cause);
    }

    private RuntimeException failure(String method, JsonNode error) {
        int code = error.path("code").asInt();
        String message = error.path("message").asText();
        return code == RpcError.IN_WARMUP
                ? new ChainException(Kind.BUSY, "bitcoind is starting up: " + message + " (" + method + ")")
                : new RpcError(code, message);
    }

    @Override
    public void close() {
        http.close();
    }
}
