package io.minos.nemesis.process;

import java.io.IOException;
import java.io.InputStream;
import java.net.HttpURLConnection;
import java.net.URI;
import java.nio.charset.StandardCharsets;

/** What a server answered to a small request, in text, that it was asked once and without haste: its first 64 KiB. */
public record HttpAnswer(int status, String text) {
    private static final int TIMEOUT_MILLIS = 3000;
    private static final int TEXT_BYTES_MAX = 64 * 1024;

    /**
     * Asks, for a few seconds at most.
     *
     * @param body empty: none
     * @throws IOException nobody answers
     */
    public static HttpAnswer to(String method, URI uri, String body) throws IOException {
        HttpURLConnection connection = (HttpURLConnection) uri.toURL().openConnection();
        try {
            connection.setRequestMethod(method);
            connection.setConnectTimeout(TIMEOUT_MILLIS);
            connection.setReadTimeout(TIMEOUT_MILLIS);
            if (!body.isEmpty()) {
                connection.setDoOutput(true);
                connection.getOutputStream().write(body.getBytes(StandardCharsets.UTF_8));
            }
            int status = connection.getResponseCode();
            try (InputStream said = isGood(status) ? connection.getInputStream() : connection.getErrorStream()) {
                return new HttpAnswer(
                        status,
                        said == null
                                ? ""
                                : new String(said.readNBytes(TEXT_BYTES_MAX), StandardCharsets.UTF_8).strip());
            }
        } finally {
            connection.disconnect();
        }
    }

    public boolean isGood() {
        return isGood(status);
    }

    private static boolean isGood(int status) {
        return status / 100 == 2;
    }
}
