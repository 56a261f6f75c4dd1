package lnhub.node;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import lnhub.ops.access.ClientAccess;

/** What a browser gets for a hub's page. */
final class Overview {
    private Overview() {
    }

    static JsonNode of(HubNode node) {
        try (HttpClient browser = HttpClient.newHttpClient()) {
            HttpRequest page = HttpRequest.newBuilder(URI.create("http://localhost:" + node.restAddress().getPort()
                    + "/hub/overview")).header("Grpc-Metadata-macaroon",
                            ClientAccess.of(node.dataFolder()).macaroon().orElseThrow()).build();
            return new ObjectMapper().readTree(
                    Await.get(browser.sendAsync(page, HttpResponse.BodyHandlers.ofString())).body());
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
