import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.io.PrintStream;
import java.net.Socket;
import java.net.URLDecoder;
import java.net.URLEncoder;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Sends Minos's requests to one node: Adapter HOST PORT. Change {@code call} and {@code answer} for your store. */
record Adapter(String host, int port) {
    /** The request may have taken effect. */
    private static final int INDETERMINATE = 13;
    private static final int KEY_DOES_NOT_EXIST = 20;
    private static final int PRECONDITION_FAILED = 22;
    /** The fields of read, write and cas are strings and numbers, and stay in JSON. Other messages need a library. */
    private static final Pattern FIELD = Pattern.compile("\"(\\w+)\":\\s*(\"(?:[^\"\\\\]++|\\\\.)*+\"|-?\\d+)");

    /** Sends one request, once: a write that is retried may take effect twice. */
    private String call(String request) throws IOException {
        try (Socket socket = new Socket(host, port)) {
            socket.getOutputStream().write((request + "\n").getBytes(UTF_8));
            return String.valueOf(new BufferedReader(new InputStreamReader(socket.getInputStream(), UTF_8)).readLine());
        }
    }

    /** Returns the fields of the response. */
    private String answer(Map<String, String> request) throws IOException {
        String type = request.get("type").replace("\"", "");
        // This store splits a request at blanks, so each argument is escaped.
        String[] response = call(type + Stream.of("key", "value", "from", "to").map(request::get).filter(Objects::nonNull)
                .map(json -> " " + URLEncoder.encode(json, UTF_8)).collect(Collectors.joining())).split(" ");
        return switch (response[0]) {
            case "ok" -> "\"type\":\"" + type + "_ok\",\"value\":" + URLDecoder.decode(response[1], UTF_8);
            case "missing" -> error(KEY_DOES_NOT_EXIST);
            case "different" -> error(PRECONDITION_FAILED);
            default -> error(INDETERMINATE);
        };
    }

    private static String error(int code) {
        return "\"type\":\"error\",\"code\":" + code;
    }

    public static void main(String[] args) throws IOException {
        Adapter adapter = new Adapter(args[0], Integer.parseInt(args[1]));
        BufferedReader in = new BufferedReader(new InputStreamReader(System.in, UTF_8));
        PrintStream out = new PrintStream(System.out, true, UTF_8);
        for (String line = in.readLine(); line != null; line = in.readLine()) {
            Map<String, String> request = new HashMap<>();
            FIELD.matcher(line).results().forEach(field -> request.put(field.group(1), field.group(2)));
            String body;
            try {
                body = request.get("type").equals("\"init\"") ? "\"type\":\"init_ok\"" : adapter.answer(request);
            } catch (IOException e) {
                System.err.println(e);
                body = error(INDETERMINATE);
            }
            out.println("{\"src\":%s,\"dest\":%s,\"body\":{%s,\"in_reply_to\":%s}}"
                    .formatted(request.get("dest"), request.get("src"), body, request.get("msg_id")));
        }
    }
}
