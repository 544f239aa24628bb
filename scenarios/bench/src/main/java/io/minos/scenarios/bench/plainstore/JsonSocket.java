package io.minos.scenarios.bench.plainstore;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.BufferedReader;
import java.io.Closeable;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStreamReader;
import java.net.InetSocketAddress;
import java.net.Proxy;
import java.net.Socket;
import java.util.Map;

/** A connection that carries one JSON object on each line. */
public final class JsonSocket implements Closeable {
    private static final int TIMEOUT_MILLIS = 3_000;

    private final Socket socket;
    private final BufferedReader in;

    JsonSocket(Socket socket) throws IOException {
        this.socket = socket;
        socket.setTcpNoDelay(true);
        in = new BufferedReader(new InputStreamReader(socket.getInputStream(), UTF_8));
    }

    public static JsonSocket connect(InetSocketAddress address) throws IOException {
        var socket = new Socket(Proxy.NO_PROXY);
        try {
            socket.connect(address, TIMEOUT_MILLIS);
            socket.setSoTimeout(TIMEOUT_MILLIS);
            return new JsonSocket(socket);
        } catch (IOException e) {
            socket.close();
            throw e;
        }
    }

    /** Sends the body of a request, and returns that of the response. */
    public Map<String, Object> call(Map<String, ?> body) throws IOException {
        send(Map.of("body", body));
        return PlainJson.map(receive().get("body"));
    }

    void send(Map<String, ?> message) throws IOException {
        socket.getOutputStream().write((PlainJson.encode(message) + "\n").getBytes(UTF_8));
    }

    Map<String, Object> receive() throws IOException {
        String line = in.readLine();
        if (line == null) throw new EOFException("the connection was closed");
        try {
            return PlainJson.map(PlainJson.decode(line));
        } catch (RuntimeException e) {
            throw new IOException("the line is no message", e);
        }
    }

    @Override
    public void close() throws IOException {
        socket.close();
    }
}
