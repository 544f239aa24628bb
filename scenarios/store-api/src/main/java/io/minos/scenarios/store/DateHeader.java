package io.minos.scenarios.store;

import java.io.IOException;
import java.net.HttpURLConnection;
import java.net.InetSocketAddress;
import java.net.Proxy;
import java.net.URL;
import java.util.Optional;
import java.util.OptionalLong;
import javax.net.ssl.HttpsURLConnection;
import javax.net.ssl.SSLContext;

/** The time by the clock of a server, which answers over HTTP tell in whole seconds (RFC 9110, 6.6.1). */
public final class DateHeader {
    private static final int MILLIS_MAX = 500;

    private DateHeader() {}

    /** @param tls for a server that speaks HTTPS */
    public static OptionalLong seconds(InetSocketAddress server, Optional<SSLContext> tls) {
        try {
            var url = new URL(
                    tls.isPresent() ? "https" : "http",
                    server.getAddress().getHostAddress(),
                    server.getPort(),
                    "/version");
            var asked = (HttpURLConnection) url.openConnection(Proxy.NO_PROXY);
            tls.ifPresent(context -> ((HttpsURLConnection) asked).setSSLSocketFactory(context.getSocketFactory()));
            asked.setConnectTimeout(MILLIS_MAX);
            asked.setReadTimeout(MILLIS_MAX);
            long millis = asked.getDate();
            asked.disconnect();
            return millis == 0 ? OptionalLong.empty() : OptionalLong.of(millis / 1000);
        } catch (IOException e) {
            return OptionalLong.empty();
        }
    }
}
