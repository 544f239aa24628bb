package io.minos.nemesis.network;

import io.minos.nemesis.process.Exec;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** What the kernel of this machine has counted of its sockets. */
final class KernelCounters {
    /** One socket of {@code ss -tinH}: state, two queues and two addresses, and its counters in the next line. */
    private static final Pattern SOCKET =
            Pattern.compile("(?m)^\\S+ +\\d+ +\\d+ +(\\S+):(\\d+) +(\\S+):(\\d+).*\\n\\s(.*)");

    private static final Pattern RECEIVED = Pattern.compile("\\bbytes_received:(\\d+)");
    private static final Pattern DATAGRAMS = Pattern.compile("(?m)^(?:Udp:|Udp6InDatagrams)\\s+(\\d+)");

    private KernelCounters() {}

    /** Returns the bytes that each open TCP socket has received; an empty map if {@code ss} is not installed. */
    static Map<NodeSockets.Ends, Long> bytesReceived() {
        Map<NodeSockets.Ends, Long> received = new HashMap<>();
        try {
            Matcher socket = SOCKET.matcher(Exec.of("ss", "-tinH").output());
            while (socket.find()) {
                Matcher bytes = RECEIVED.matcher(socket.group(5)); // ss leaves out a count of 0
                var ends = new NodeSockets.Ends(address(socket, 1), address(socket, 3));
                received.put(ends, bytes.find() ? Long.parseLong(bytes.group(1)) : 0);
            }
            return received;
        } catch (IOException e) {
            return Map.of();
        }
    }

    private static InetSocketAddress address(Matcher socket, int group) throws IOException {
        InetAddress ip = InetAddress.getByName(socket.group(group).replaceFirst("%[^\\]]*", ""));
        return new InetSocketAddress(ip, Integer.parseInt(socket.group(group + 1)));
    }

    /** Returns how many UDP datagrams all sockets together have received. The kernel has no count for a single one. */
    static long datagramsReceived() throws IOException {
        long datagrams = 0;
        for (Path file : List.of(Path.of("/proc/net/snmp"), Path.of("/proc/net/snmp6"))) {
            Matcher count = DATAGRAMS.matcher(Files.exists(file) ? Files.readString(file) : "");
            datagrams += count.find() ? Long.parseLong(count.group(1)) : 0;
        }
        return datagrams;
    }
}
