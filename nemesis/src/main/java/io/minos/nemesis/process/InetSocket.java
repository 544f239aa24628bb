package io.minos.nemesis.process;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.UnknownHostException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * A row of the kernel's tables {@code /proc/net/tcp}, {@code tcp6}, {@code udp} and {@code udp6}; see proc(5).
 *
 * @param remote has port 0 if the socket listens or is not connected
 * @param inode 0 if no process holds the socket: it is closed, or not accepted yet
 */
public record InetSocket(InetSocketAddress local, InetSocketAddress remote, long inode) {
    private static final Pattern ROW = Pattern.compile(
            " *\\d+: (\\p{XDigit}+):(\\p{XDigit}{4}) (\\p{XDigit}+):(\\p{XDigit}{4})(?: +\\S+){6} +(\\d+)");
    private static final Pattern OPEN_FILE = Pattern.compile("socket:\\[(\\d+)]");

    /**
     * Returns the sockets of this machine, over IPv4 and IPv6.
     *
     * @param protocol {@code tcp} or {@code udp}
     */
    public static List<InetSocket> table(String protocol) throws IOException {
        List<InetSocket> sockets = new ArrayList<>(parse(Files.readString(Path.of("/proc/net", protocol))));
        Path overIpv6 = Path.of("/proc/net", protocol + "6");
        if (Files.exists(overIpv6)) {
            sockets.addAll(parse(Files.readString(overIpv6)));
        }
        return sockets;
    }

    /** Returns the rows in the text of one or more tables; other lines are skipped. */
    public static List<InetSocket> parse(String tables) {
        return tables.lines().map(ROW::matcher).filter(Matcher::lookingAt)
                .map(row -> new InetSocket(address(row.group(1), row.group(2)), address(row.group(3), row.group(4)),
                        Long.parseLong(row.group(5))))
                .toList();
    }

    /** The kernel prints an address as 32-bit words in the machine's byte order. */
    private static InetSocketAddress address(String ip, String port) {
        ByteBuffer bytes = ByteBuffer.allocate(ip.length() / 2).order(ByteOrder.nativeOrder());
        for (int at = 0; at < ip.length(); at += 8) {
            bytes.putInt(Integer.parseUnsignedInt(ip, at, at + 8, 16));
        }
        try {
            return new InetSocketAddress(InetAddress.getByAddress(bytes.array()), Integer.parseInt(port, 16));
        } catch (UnknownHostException e) {
            throw new IllegalArgumentException("no IP address: " + ip, e);
        }
    }

    /** Returns the inodes of the sockets that a process of this machine holds; none if it has ended or is not ours. */
    public static Set<Long> heldBy(long pid) {
        try (Stream<Path> files = Files.list(Path.of("/proc/" + pid + "/fd"))) {
            return inodes(files.map(InetSocket::target).collect(Collectors.joining("\n")));
        } catch (IOException | UncheckedIOException e) {
            return Set.of();
        }
    }

    private static String target(Path file) {
        try {
            return Files.readSymbolicLink(file).toString();
        } catch (IOException closedMeanwhile) {
            return "";
        }
    }

    /** Returns the inodes of the sockets in a listing of {@code /proc/PID/fd}. */
    public static Set<Long> inodes(String listing) {
        return OPEN_FILE.matcher(listing).results().map(file -> Long.valueOf(file.group(1))).collect(Collectors.toSet());
    }

    public boolean isConnected() {
        return remote.getPort() != 0;
    }

    /** Returns whether this socket gets what is sent to the address, which must be one of its machine. */
    public boolean isBoundTo(InetSocketAddress address) {
        return local.equals(address) || (local.getPort() == address.getPort() && local.getAddress().isAnyLocalAddress());
    }

    /** Returns the address as people write it: {@code 127.0.0.1:4222}. */
    public static String text(InetSocketAddress address) {
        String ip = address.getAddress().getHostAddress();
        return (ip.contains(":") ? "[" + ip + "]" : ip) + ":" + address.getPort();
    }
}
