package io.minos.nemesis.process;

import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.UnknownHostException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * A row of the kernel's tables {@code /proc/net/tcp}, {@code tcp6}, {@code udp} and {@code udp6}; see proc(5).
 *
 * @param remote has port 0 if the socket listens or is not connected
 * @param inode 0 if no process holds the socket: it is closed, or not accepted yet
 */
public record InetSocket(InetSocketAddress local, InetSocketAddress remote, long inode) {
    /** Selects rows before their addresses are parsed: a busy machine has tens of thousands. */
    public interface Filter {
        boolean keeps(int localPort, int remotePort, long inode);
    }

    /** The columns are {@code sl local remote st tx:rx tr:when retrnsmt uid timeout inode}, and more. */
    private static final int LOCAL = 1;

    private static final int REMOTE = 2;
    private static final int INODE = 9;
    private static final int PORT_DIGITS = 4;
    private static final Pattern OPEN_FILE = Pattern.compile("socket:\\[(\\d+)]");

    /**
     * Returns the text of this machine's tables for IPv4 and IPv6.
     *
     * @param protocol {@code tcp} or {@code udp}
     */
    public static String tables(String protocol) throws IOException {
        Path overIpv6 = Path.of("/proc/net", protocol + "6");
        return Files.readString(Path.of("/proc/net", protocol))
                + (Files.exists(overIpv6) ? Files.readString(overIpv6) : "");
    }

    /** Returns the selected rows in the text of one or more tables; other lines are skipped. */
    public static List<InetSocket> parse(String tables, Filter filter) {
        List<InetSocket> sockets = new ArrayList<>();
        char[] text = tables.toCharArray();
        int[] starts = new int[INODE + 1];
        int[] ends = new int[INODE + 1];
        for (int line = 0, end; line < text.length; line = end + 1) {
            end = line;
            while (end < text.length && text[end] != '\n') {
                end++;
            }
            if (findColumns(text, line, end, starts, ends) && text[ends[0] - 1] == ':') {
                long inode = Long.parseLong(tables, starts[INODE], ends[INODE], 10);
                if (filter.keeps(port(tables, ends[LOCAL]), port(tables, ends[REMOTE]), inode)) {
                    sockets.add(new InetSocket(
                            address(tables.substring(starts[LOCAL], ends[LOCAL])),
                            address(tables.substring(starts[REMOTE], ends[REMOTE])),
                            inode));
                }
            }
        }
        return sockets;
    }

    /** Notes where the first columns of a line start and end, and returns whether it has so many. */
    private static boolean findColumns(char[] text, int from, int to, int[] starts, int[] ends) {
        int at = from;
        for (int column = 0; column < starts.length; column++) {
            while (at < to && text[at] <= ' ') {
                at++;
            }
            starts[column] = at;
            while (at < to && text[at] > ' ') {
                at++;
            }
            ends[column] = at;
        }
        return starts[INODE] < to;
    }

    private static int port(String text, int endOfAddress) {
        return Integer.parseInt(text, endOfAddress - PORT_DIGITS, endOfAddress, 16);
    }

    /** The kernel prints an address as 32-bit words in the machine's byte order. */
    private static InetSocketAddress address(String address) {
        String ip = address.substring(0, address.indexOf(':'));
        ByteBuffer bytes = ByteBuffer.allocate(ip.length() / 2).order(ByteOrder.nativeOrder());
        for (int at = 0; at < ip.length(); at += 8) {
            bytes.putInt(Integer.parseUnsignedInt(ip, at, at + 8, 16));
        }
        try {
            return new InetSocketAddress(InetAddress.getByAddress(bytes.array()), port(address, address.length()));
        } catch (UnknownHostException e) {
            throw new IllegalArgumentException("no IP address: " + ip, e);
        }
    }

    /** Returns the inodes of the sockets that a process of this machine holds; none if it has ended or is not ours. */
    public static Set<Long> heldBy(long pid) {
        return inodes(descriptors(pid).map(InetSocket::target).collect(Collectors.joining("\n")));
    }

    /** Returns the links of a process's open files, the highest descriptor first. */
    static Stream<Path> descriptors(long pid) {
        Path directory = Path.of("/proc/" + pid + "/fd");
        String[] names = Objects.requireNonNullElse(directory.toFile().list(), new String[0]);
        return IntStream.rangeClosed(1, names.length).mapToObj(back -> directory.resolve(names[names.length - back]));
    }

    static String target(Path file) {
        try {
            return Files.readSymbolicLink(file).toString();
        } catch (IOException closedMeanwhile) {
            return "";
        }
    }

    /** Returns the inodes of the sockets in a listing of {@code /proc/PID/fd}. */
    public static Set<Long> inodes(String listing) {
        return OPEN_FILE
                .matcher(listing)
                .results()
                .map(file -> Long.valueOf(file.group(1)))
                .collect(Collectors.toSet());
    }

    public boolean isConnected() {
        return remote.getPort() != 0;
    }

    /** Returns whether this socket gets what is sent to the address, which must be one of its machine. */
    public boolean isBoundTo(InetSocketAddress address) {
        return local.equals(address)
                || (local.getPort() == address.getPort() && local.getAddress().isAnyLocalAddress());
    }

    /** Returns the address as people write it: {@code 127.0.0.1:4222}. */
    public static String text(InetSocketAddress address) {
        String ip = address.getAddress().getHostAddress();
        return (ip.contains(":") ? "[" + ip + "]" : ip) + ":" + address.getPort();
    }
}
