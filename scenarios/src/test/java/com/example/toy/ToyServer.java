package com.example.toy;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;

/** One node has the data, the others hand on what they are asked. A connection is a question, one line, and its answer, another. */
public final class ToyServer {
    private static final Map<String, String> DATA = new TreeMap<>();

    private ToyServer() {}

    /** @param args the ports for clients and for peers, and where the node is reached that has the data; 0: it is this one */
    public static void main(String[] args) {
        int owner = Integer.parseInt(args[2]);
        System.out.println("serves " + (owner == 0 ? "by itself" : "for " + owner));
        new Thread(() -> listen(Integer.parseInt(args[0]), owner)).start();
        listen(Integer.parseInt(args[1]), owner);
    }

    private static void listen(int port, int owner) {
        try (var server = new ServerSocket(port, 50, InetAddress.getLoopbackAddress())) {
            while (true) {
                Socket client = server.accept();
                new Thread(() -> serve(client, owner)).start();
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static void serve(Socket client, int owner) {
        try (client;
                var in = new BufferedReader(new InputStreamReader(client.getInputStream(), StandardCharsets.UTF_8))) {
            String asked = in.readLine();
            if (asked != null) {
                write(client.getOutputStream(), owner == 0 ? answer(asked.split(" ")) : ask(owner, asked));
            }
        } catch (IOException e) {
            // the client gave up, or the owner is away: no answer
        }
    }

    static String ask(int port, String question) throws IOException {
        try (var socket = new Socket(InetAddress.getLoopbackAddress(), port);
                var in = new BufferedReader(new InputStreamReader(socket.getInputStream(), StandardCharsets.UTF_8))) {
            write(socket.getOutputStream(), question);
            String answer = in.readLine();
            if (answer == null) {
                throw new IOException("no answer");
            }
            return answer;
        }
    }

    private static void write(OutputStream out, String line) throws IOException {
        out.write((line + "\n").getBytes(StandardCharsets.UTF_8));
        out.flush();
    }

    /** {@code get KEY}, {@code set KEY VALUE}, {@code delete KEY}, {@code cas KEY EXPECTED|- VALUE}, {@code list PREFIX}. */
    private static synchronized String answer(String[] words) {
        switch (words[0]) {
            case "get":
                return DATA.getOrDefault(words[1], "");
            case "set":
                DATA.put(words[1], words[2]);
                return "";
            case "delete":
                return DATA.remove(words[1]) == null ? "0" : "1";
            case "cas":
                return Boolean.toString(
                        words[2].equals("-")
                                ? DATA.putIfAbsent(words[1], words[3]) == null
                                : DATA.replace(words[1], words[2], words[3]));
            default:
                return DATA.entrySet().stream()
                        .filter(entry -> entry.getKey().startsWith(words[1]))
                        .map(entry -> entry.getKey() + " " + entry.getValue())
                        .collect(Collectors.joining(" "));
        }
    }
}
