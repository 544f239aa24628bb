package com.example.ledger;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.BufferedReader;
import java.io.Closeable;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStreamReader;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.util.List;
import java.util.Optional;

/** A connection to one node of the ledger. It sends each request once. */
public final class LedgerClient implements Closeable {
    private final Socket socket;
    private final BufferedReader in;

    public LedgerClient(InetSocketAddress node) throws IOException {
        socket = new Socket(node.getAddress(), node.getPort());
        in = new BufferedReader(new InputStreamReader(socket.getInputStream(), UTF_8));
    }

    /**
     * Sends {@code ping}, {@code transfer-leader ADDRESS}, or an account's name and then {@code deposit KEY AMOUNT},
     * {@code hold KEY AMOUNT}, {@code capture KEY}, {@code release KEY} or {@code balance}.
     *
     * @return the response; empty if the node is not the leader, and so has done nothing
     * @throws IOException if the request may or may not take effect
     */
    public Optional<String> send(List<String> words) throws IOException {
        socket.getOutputStream().write((String.join(" ", words) + ";\n").getBytes(UTF_8));
        String line = in.readLine();
        if (line == null || !line.endsWith(";")) {
            throw new EOFException("the node closed the connection");
        } else if (line.startsWith("error ")) {
            throw new IOException(line.substring("error ".length(), line.length() - 1));
        }
        return line.equals("follower;") ? Optional.empty()
                : Optional.of(line.substring("ok ".length(), line.length() - 1));
    }

    @Override
    public void close() throws IOException {
        socket.close();
    }
}
