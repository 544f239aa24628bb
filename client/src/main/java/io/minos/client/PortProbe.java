package io.minos.client;

import java.io.IOException;
import java.net.ConnectException;
import java.net.InetSocketAddress;
import java.net.Proxy;
import java.net.Socket;
import java.net.URI;
import java.net.UnknownHostException;
import java.nio.charset.StandardCharsets;
import java.security.cert.CertificateException;
import java.util.Optional;
import javax.net.ssl.SSLException;
import javax.net.ssl.SSLSocket;
import javax.net.ssl.SSLSocketFactory;

/**
 * What a port does with a plaintext HTTP request and with the start of a TLS handshake.
 *
 * @param connectError why there was no connection, in words that follow the endpoint's name
 * @param reply the first bytes of the reply to the request, one character each
 */
record PortProbe(Optional<String> connectError, String reply, boolean speaksTls) {
    private static final int TIMEOUT_MILLIS = 1500;
    private static final int REPLY_BYTES = 80;
    private static final char TLS_ALERT = 0x15;

    static PortProbe of(URI endpoint) {
        var address = new InetSocketAddress(endpoint.getHost(), GrpcTransport.port(endpoint));
        String place = endpoint.getHost() + ":" + address.getPort();
        try {
            return new PortProbe(Optional.empty(), reply(connect(address)), shakesHands(address));
        } catch (UnknownHostException e) {
            return unreachable("cannot be reached: the name " + endpoint.getHost() + " does not resolve");
        } catch (ConnectException e) {
            return unreachable("refuses the connection: nothing listens at " + place);
        } catch (IOException e) {
            return unreachable("cannot be reached at " + place + ": " + e.getMessage());
        }
    }

    private static PortProbe unreachable(String why) {
        return new PortProbe(Optional.of(why), "", false);
    }

    private static Socket connect(InetSocketAddress address) throws IOException {
        var socket = new Socket(Proxy.NO_PROXY);
        try {
            socket.connect(address, TIMEOUT_MILLIS);
            socket.setSoTimeout(TIMEOUT_MILLIS);
            return socket;
        } catch (IOException e) {
            socket.close();
            throw e;
        }
    }

    private static String reply(Socket socket) {
        try (socket) {
            socket.getOutputStream().write("GET /version HTTP/1.0\r\n\r\n".getBytes(StandardCharsets.US_ASCII));
            byte[] bytes = new byte[REPLY_BYTES];
            int length = socket.getInputStream().read(bytes);
            return new String(bytes, 0, Math.max(0, length), StandardCharsets.ISO_8859_1);
        } catch (IOException silent) {
            return "";
        }
    }

    /** A certificate that this JVM does not trust shows a TLS server as well as one that it does. */
    private static boolean shakesHands(InetSocketAddress address) {
        var factory = (SSLSocketFactory) SSLSocketFactory.getDefault();
        try (Socket plain = connect(address);
                var tls = (SSLSocket) factory.createSocket(plain, address.getHostString(), address.getPort(), true)) {
            tls.startHandshake();
            return true;
        } catch (SSLException e) {
            return e.getCause() instanceof CertificateException
                    || String.valueOf(e.getMessage()).contains("fatal alert");
        } catch (IOException silent) {
            return false;
        }
    }

    boolean speaksPlaintext() {
        return !reply.isEmpty() && reply.charAt(0) != TLS_ALERT;
    }

    boolean speaksHttp() {
        return reply.startsWith("HTTP/");
    }

    /** An HTTP/2 server begins with a frame, whose length's first byte is zero. */
    boolean speaksAnotherProtocol() {
        return speaksPlaintext() && !speaksHttp() && reply.charAt(0) != 0;
    }

    /** Returns the reply's first line, with a dot for each byte that is not printable. */
    String firstLine() {
        return reply.lines().findFirst().orElse("").replaceAll("[^ -~]", ".");
    }
}
