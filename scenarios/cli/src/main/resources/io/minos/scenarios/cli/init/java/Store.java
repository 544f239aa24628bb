import static java.nio.charset.StandardCharsets.UTF_8;
import static java.nio.file.StandardOpenOption.APPEND;
import static java.nio.file.StandardOpenOption.CREATE;
import static java.nio.file.StandardOpenOption.DSYNC;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;

/** A placeholder for your store: n1 keeps the data, and the other nodes forward each request to it. */
record Store(String name, String primary, Path log, Map<String, String> data) {
    public static void main(String[] args) throws IOException {
        Store store = new Store(args[0], args[4], Path.of(args[5], "log"), new HashMap<>());
        Files.readAllLines(Files.writeString(store.log, "", CREATE, APPEND)).stream().map(line -> line.split(" "))
                .filter(entry -> entry.length == 3) // a torn entry lacks its full stop
                .forEach(entry -> store.data.put(entry[0], entry[1]));
        for (String port : new String[] {args[3], args[2]}) {
            ServerSocket listener = new ServerSocket(Integer.parseInt(port), 128, InetAddress.getByName(args[1]));
            new Thread(() -> store.serve(listener)).start();
        }
    }

    private void serve(ServerSocket listener) {
        try (Socket socket = listener.accept()) {
            new Thread(() -> serve(listener)).start();
            String request = readLine(socket);
            if (request.matches("(read|write|cas) .*")) {
                writeLine(socket, name.equals("n1") ? apply(request.split(" ")) : forward(request));
            }
        } catch (IOException e) {
            System.err.println(e);
        }
    }

    private synchronized String apply(String[] words) throws IOException {
        String key = words[1];
        if (!words[0].equals("write") && !data.containsKey(key)) {
            return "missing";
        } else if (words[0].equals("cas") && !data.get(key).equals(words[2])) {
            return "different";
        } else if (!words[0].equals("read")) {
            Files.writeString(log, "\n" + key + " " + words[words.length - 1] + " .", APPEND, DSYNC);
            data.put(key, words[words.length - 1]);
        }
        return "ok " + data.get(key);
    }

    private String forward(String request) throws IOException {
        try (Socket socket = new Socket(primary.split(":")[0], Integer.parseInt(primary.split(":")[1]))) {
            socket.setSoTimeout(1000);
            writeLine(socket, request);
            return readLine(socket);
        }
    }

    private static String readLine(Socket socket) throws IOException {
        return String.valueOf(new BufferedReader(new InputStreamReader(socket.getInputStream(), UTF_8)).readLine());
    }

    private static void writeLine(Socket socket, String line) throws IOException {
        socket.getOutputStream().write((line + "\n").getBytes(UTF_8));
    }
}
