package io.minos.node.discovery;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.minos.node.config.DiscoveryOptions;
import java.io.IOException;
import java.net.URI;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.eclipse.jetty.client.BasicAuthentication;
import org.eclipse.jetty.client.ContentResponse;
import org.eclipse.jetty.client.FormRequestContent;
import org.eclipse.jetty.client.HttpClient;
import org.eclipse.jetty.client.HttpProxy;
import org.eclipse.jetty.client.Origin;
import org.eclipse.jetty.client.Request;
import org.eclipse.jetty.client.WWWAuthenticationProtocolHandler;
import org.eclipse.jetty.http.HttpHeader;
import org.eclipse.jetty.http.HttpMethod;
import org.eclipse.jetty.http.HttpStatus;
import org.eclipse.jetty.util.Fields;
import org.eclipse.jetty.util.URIUtil;
import org.eclipse.jetty.util.component.LifeCycle;

/** A client for the v2 directory at a discovery URL. A call that throws an IOException may be repeated. */
final class TokenDirectory implements AutoCloseable {
    private static final long REQUEST_SECONDS = 10;
    private static final long WATCH_SECONDS = 30;
    private static final int KEY_NOT_FOUND = 100;
    private static final int KEY_EXISTS = 105;

    private final ObjectMapper mapper = new ObjectMapper();
    private final HttpClient http = new HttpClient();
    private final String url;

    record Registration(String memberId, String value, long createdIndex) {}

    /** The registrations in the order of their creation, as of the store's {@code index}. */
    record Registrations(List<Registration> all, long index) {}

    TokenDirectory(DiscoveryOptions.Token token) {
        this.url = token.url().toString().replaceFirst("/+$", "");
        token.httpProxy().ifPresent(this::useProxy);
        LifeCycle.start(http);
        http.getProtocolHandlers().remove(WWWAuthenticationProtocolHandler.NAME); // etcd's 401 has no challenge.
    }

    private void useProxy(URI address) {
        int port = address.getPort() < 0 ? URIUtil.getDefaultPortForScheme(address.getScheme()) : address.getPort();
        var proxy = new HttpProxy(
                new Origin.Address(address.getHost(), port), address.getScheme().equals("https"));
        http.getProxyConfiguration().addProxy(proxy);
        if (address.getUserInfo() != null) {
            String[] user = address.getUserInfo().split(":", 2);
            http.getAuthenticationStore()
                    .addAuthenticationResult(new BasicAuthentication.BasicResult(
                            proxy.getURI(), HttpHeader.PROXY_AUTHORIZATION, user[0], user.length == 2 ? user[1] : ""));
        }
    }

    int size() throws IOException, DiscoveryException, InterruptedException {
        String key = url + "/_config/size";
        JsonNode body = json(send(http.newRequest(key)));
        if (body.path("errorCode").asInt() == KEY_NOT_FOUND) {
            throw new DiscoveryException("size key not found: set " + key + " to the number of members");
        }
        String size = node(body).path("value").asText();
        if (!size.matches("0*[1-9][0-9]{0,8}")) {
            throw new DiscoveryException("size key is bad: " + key + " is \"" + size + "\", not a number of members");
        }
        return Integer.parseInt(size);
    }

    Registrations list() throws IOException, DiscoveryException, InterruptedException {
        ContentResponse response = send(http.newRequest(url));
        List<Registration> all = new ArrayList<>();
        for (JsonNode child : node(json(response)).path("nodes")) {
            String name = child.path("key").asText().replaceFirst(".*/", "");
            if (!name.equals("_config")) {
                all.add(new Registration(
                        name,
                        child.path("value").asText(),
                        child.path("createdIndex").asLong()));
            }
        }
        all.sort(Comparator.comparingLong(Registration::createdIndex));
        String index = response.getHeaders().get("X-Etcd-Index");
        return new Registrations(all, index != null && index.matches("[0-9]{1,18}") ? Long.parseLong(index) : 0);
    }

    /** Creates the member's key, unless it exists. */
    void register(String memberId, String value) throws IOException, DiscoveryException, InterruptedException {
        Fields form = new Fields();
        form.put("value", value);
        JsonNode body = json(send(http.newRequest(url + "/" + memberId + "?prevExist=false")
                .method(HttpMethod.PUT)
                .body(new FormRequestContent(form))));
        if (body.path("errorCode").asInt() != KEY_EXISTS) {
            node(body);
        }
    }

    /** Returns when the directory may have changed after {@code index}. */
    void awaitChange(long index) throws InterruptedException {
        try {
            http.newRequest(url + "?wait=true&recursive=true&waitIndex=" + (index + 1))
                    .timeout(WATCH_SECONDS, TimeUnit.SECONDS)
                    .send();
        } catch (TimeoutException | ExecutionException ended) {
            // The next listing shows what has changed, or that the service is down.
        }
    }

    private static ContentResponse send(Request request) throws IOException, InterruptedException {
        try {
            ContentResponse response =
                    request.timeout(REQUEST_SECONDS, TimeUnit.SECONDS).send();
            if (HttpStatus.isServerError(response.getStatus())) {
                throw new IOException("HTTP status " + response.getStatus());
            }
            return response;
        } catch (TimeoutException late) {
            throw new IOException("no response within " + REQUEST_SECONDS + " s", late);
        } catch (ExecutionException failed) {
            throw new IOException(failed.getCause());
        }
    }

    private JsonNode json(ContentResponse response) throws DiscoveryException {
        try {
            JsonNode body = mapper.readTree(response.getContent());
            if (body.has("node") || body.has("errorCode")) {
                return body;
            }
        } catch (IOException notJson) {
            // It is reported below.
        }
        throw new DiscoveryException("bad discovery endpoint: " + url + " is not a directory of the v2 API (HTTP "
                + "status " + response.getStatus() + "); check the URL, and that its server has --enable-v2");
    }

    private JsonNode node(JsonNode body) throws DiscoveryException {
        if (!body.has("node")) {
            throw new DiscoveryException(url + " refused the request: "
                    + body.path("message").asText() + " (" + body.path("cause").asText() + ")");
        }
        return body.get("node");
    }

    @Override
    public void close() {
        LifeCycle.stop(http);
    }
}
