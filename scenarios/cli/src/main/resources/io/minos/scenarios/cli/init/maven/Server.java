package com.example;

import static java.nio.file.StandardOpenOption.APPEND;
import static java.nio.file.StandardOpenOption.CREATE;
import static java.nio.file.StandardOpenOption.SYNC;

import java.io.BufferedOutputStream;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.IntStream;

/** A placeholder for your store: totals by key. The first member keeps them, and the others forward requests to it. */
public final class Server {
    private Server() {}

    /** The arguments are the node's name, its data directory, its two addresses, and those of all members. */
    public static void main(String[] args) throws IOException {
        InetSocketAddress primary = args[0].equals("n1") ? null : address(args[4].split(",")[0]);
        for (String own : List.of(args[3], args[2])) {
            var listener = new ServerSocket();
            listener.bind(address(own));
            new Thread(() -> accept(listener, Path.of(args[1]), primary)).start();
            System.out.println("listening at " + own);
        }
    }

    /** Adds an amount from 0 to 100 to a total, and returns the new total. */
    public static long add(Socket node, String key, int amount) throws IOException {
        var out = new DataOutputStream(new BufferedOutputStream(node.getOutputStream()));
        out.writeUTF(key);
        out.writeByte(amount);
        out.flush();
        return new DataInputStream(node.getInputStream()).readLong();
    }

    private static InetSocketAddress address(String text) {
        return new InetSocketAddress(text.split(":")[0], Integer.parseInt(text.split(":")[1]));
    }

    private static void accept(ServerSocket listener, Path data, InetSocketAddress primary) {
        try {
            while (true) {
                Socket client = listener.accept();
                new Thread(() -> serve(client, data, primary)).start();
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static void serve(Socket client, Path data, InetSocketAddress primary) {
        try (client; Socket next = primary == null ? null : new Socket(primary.getAddress(), primary.getPort())) {
            var in = new DataInputStream(client.getInputStream());
            var out = new DataOutputStream(client.getOutputStream());
            while (true) {
                String key = in.readUTF();
                out.writeLong(next == null ? append(data, key, in.readByte()) : add(next, key, in.readByte()));
            }
        } catch (IOException e) {
            // The connection is closed, so the client's request is indeterminate.
        }
    }

    private static synchronized long append(Path data, String key, byte amount) throws IOException {
        Path file = data.resolve(key.replace('/', '-'));
        Files.write(file, new byte[] {amount}, CREATE, APPEND, SYNC);
        try (FileChannel directory = FileChannel.open(data)) {
            directory.force(true);
        }
        byte[] amounts = Files.readAllBytes(file);
        return IntStream.range(0, amounts.length).map(i -> amounts[i]).sum();
    }
}
