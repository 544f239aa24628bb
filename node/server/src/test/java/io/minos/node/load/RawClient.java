package io.minos.node.load;

import com.google.protobuf.Message;
import java.io.BufferedOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.FutureTask;

/** Sends what no client library would, over sockets that close with it. */
final class RawClient implements AutoCloseable {
    static final int DATA = 0;
    static final int HEADERS = 1;
    static final int RESET = 3;
    static final int END_STREAM = 1;
    private static final int END_HEADERS = 4;
    private static final int SETTINGS = 4;
    private static final int WINDOW_UPDATE = 8;

    private final InetSocketAddress address;
    private final List<Socket> sockets = new ArrayList<>();
    private boolean closed;

    RawClient(int port) {
        address = new InetSocketAddress(InetAddress.getLoopbackAddress(), port);
    }

    Socket connect(String firstWords) throws IOException {
        var socket = new Socket();
        synchronized (this) {
            if (closed) throw new IOException("closed");
            if (!sockets.isEmpty() && sockets.get(sockets.size() - 1).isClosed()) sockets.remove(sockets.size() - 1);
            sockets.add(socket);
        }
        socket.connect(address, 10_000);
        socket.getOutputStream().write(firstWords.getBytes(StandardCharsets.US_ASCII));
        return socket;
    }

    /** @param reads whether it opens its windows wide, and discards whatever comes */
    OutputStream http2(boolean reads) throws IOException {
        Socket socket = connect("PRI * HTTP/2.0\r\n\r\nSM\r\n\r\n");
        var out = new BufferedOutputStream(socket.getOutputStream(), 64 << 10);
        out.write(frame(SETTINGS, 0, 0, reads ? new byte[] {0, 4, 0x7f, 0, 0, 0} : new byte[0]));
        if (reads) {
            out.write(frame(WINDOW_UPDATE, 0, 0, new byte[] {0x7f, 0, 0, 0}));
            discard(socket);
        }
        return out;
    }

    static void discard(Socket socket) {
        var reader =
                new Thread(new FutureTask<>(() -> socket.getInputStream().transferTo(OutputStream.nullOutputStream())));
        reader.setDaemon(true);
        reader.start();
    }

    static byte[] frame(int type, int flags, int stream, byte[] payload) {
        return ByteBuffer.allocate(9 + payload.length)
                .putInt(payload.length << 8 | type)
                .put((byte) flags)
                .putInt(stream)
                .put(payload)
                .array();
    }

    /** Returns a whole request for "/". */
    static byte[] get(int stream) {
        return frame(
                HEADERS, END_HEADERS | END_STREAM, stream, new byte[] {(byte) 0x82, (byte) 0x86, (byte) 0x84, 1, 1, 'n'
                });
    }

    /** Returns the headers of a gRPC call, as HPACK's literals without indexing. */
    static byte[] call(int stream, String method) {
        String path = "/etcdserverpb." + method;
        return frame(
                HEADERS,
                END_HEADERS,
                stream,
                ("\203\206\1\1n\4" + (char) path.length() + path + "\17\20\20application/grpc")
                        .getBytes(StandardCharsets.ISO_8859_1));
    }

    static byte[] message(int stream, int flags, Message message) {
        return frame(
                DATA,
                flags,
                stream,
                ByteBuffer.allocate(5 + message.getSerializedSize())
                        .put((byte) 0)
                        .putInt(message.getSerializedSize())
                        .put(message.toByteArray())
                        .array());
    }

    synchronized boolean isClosed() {
        return closed;
    }

    @Override
    public synchronized void close() throws IOException {
        closed = true;
        for (Socket socket : sockets) socket.close();
    }
}
