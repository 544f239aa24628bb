package io.minos.scenarios.scenario.maelstrom;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Proxy;
import java.net.Socket;
import java.time.Duration;

/** A TCP connection to the input and output of a running program, such as an embedded adapter. Thread-safe. */
public final class ProgramConnection extends MessageChannel {
    private final Socket socket;

    private ProgramConnection(Socket socket) throws IOException {
        super(socket.getOutputStream(), socket.getInputStream());
        this.socket = socket;
    }

    /** @throws IOException with a clause about the program as its message */
    public static ProgramConnection open(InetSocketAddress address, Duration within) throws IOException {
        var socket = new Socket(Proxy.NO_PROXY);
        try {
            socket.setTcpNoDelay(true);
            socket.connect(address, (int) within.toMillis());
            return new ProgramConnection(socket);
        } catch (IOException e) {
            socket.close();
            throw new IOException("takes no connection (" + e.getMessage() + ")", e);
        }
    }

    /** The reader closes the socket at the end of its stream. */
    @Override
    public boolean isAlive() {
        return !socket.isClosed();
    }

    @Override
    public void kill() {
        try {
            socket.close();
        } catch (IOException e) {
            // Its descriptor is released all the same.
        }
    }

    @Override
    String ending() {
        return "lost its connection";
    }

    @Override
    void end() {
        kill();
    }
}
