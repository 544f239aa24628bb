package io.minos.node.proxy;

import io.minos.node.front.http.Answers;
import java.util.List;
import org.eclipse.jetty.http.HttpField;
import org.eclipse.jetty.http.HttpFields;
import org.eclipse.jetty.server.Request;
import org.eclipse.jetty.server.Response;

/**
 * The CORS headers of a proxy's responses. etcd sends both the proxy's and the member's, but browsers reject a response
 * that names an origin twice, so the node sends one set.
 */
final class ProxyCors {
    private static final String ALLOW_ORIGIN = "Access-Control-Allow-Origin";

    private final List<String> origins;

    /** @param origins an empty list allows all */
    ProxyCors(List<String> origins) {
        this.origins = origins;
    }

    static boolean isHeader(HttpField field) {
        return field.getLowerCaseName().startsWith("access-control-allow-");
    }

    /** Adds the proxy's own headers, unless the response already has CORS headers. */
    void addOwn(Request request, Response response) {
        if (!response.getHeaders().contains(ALLOW_ORIGIN)) {
            Answers.allowOrigins(origins, request, response);
        }
    }

    /**
     * Passes on the headers of a member that names the request's origin. A wildcard is a member's default, and must not
     * annul the proxy's own {@code --cors}.
     */
    void addMembers(HttpFields ofMember, Response response) {
        if (!response.getHeaders().contains(ALLOW_ORIGIN) && !"*".equals(ofMember.get(ALLOW_ORIGIN))) {
            ofMember.stream().filter(ProxyCors::isHeader).forEach(response.getHeaders()::add);
        }
    }
}
