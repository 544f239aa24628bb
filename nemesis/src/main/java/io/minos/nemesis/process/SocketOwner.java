package io.minos.nemesis.process;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.Inet4Address;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Iterator;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;

/**
 * Finds out which process holds the other end of a connection on this machine, whatever it speaks: the kernel's table of TCP
 * sockets gives the socket's inode, and the links of a process's open files give the sockets it holds. Needs no root for
 * processes of the same user, in a user namespace of ours too.
 */
public final class SocketOwner {
    /** By the process that was started, who of those that came of it was found last: the same one dials again and again. */
    private static final Map<Long, Long> FOUND = new ConcurrentHashMap<>();

    private SocketOwner() {}

    /**
     * @param dialer the address the connection came from
     * @param accepted the address it arrived at
     * @param candidates name to pid
     * @return the name of the candidate that holds the dialing end, itself or by a process that came of it; empty when none does, or no more
     */
    public static Optional<String> of(InetSocketAddress dialer, InetSocketAddress accepted, Map<String, Long> candidates) throws IOException {
        OptionalLong inode = inode(dialer, accepted);
        if (inode.isEmpty()) {
            return Optional.empty();
        }
        // A new socket gets the lowest free descriptor, which is mostly near the highest one.
        Map<String, Iterator<Path>> unread = new HashMap<>();
        candidates.forEach((name, pid) -> unread.put(name, InetSocket.descriptors(FOUND.getOrDefault(pid, pid)).iterator()));
        String socket = "socket:[" + inode.getAsLong() + "]";
        while (unread.values().stream().anyMatch(Iterator::hasNext)) {
            for (Map.Entry<String, Iterator<Path>> candidate : unread.entrySet()) {
                if (candidate.getValue().hasNext() && InetSocket.target(candidate.getValue().next()).equals(socket)) {
                    return Optional.of(candidate.getKey());
                }
            }
        }
        return ofTrees(inode.getAsLong(), candidates);
    }

    /** Reads the state of every process, and so comes second. */
    private static Optional<String> ofTrees(long inode, Map<String, Long> candidates) throws IOException {
        ProcessTable table = ProcessTable.now();
        for (Map.Entry<String, Long> candidate : candidates.entrySet()) {
            Optional<Long> holder = table.tree(candidate.getValue()).stream().filter(pid -> holds(pid, inode)).findFirst();
            if (holder.isPresent()) {
                FOUND.put(candidate.getValue(), holder.get());
                return Optional.of(candidate.getKey());
            }
        }
        return Optional.empty();
    }

    /** The process that holds the dialing end, whosever it is; empty when none does whose files may be looked at. */
    public static OptionalLong pid(InetSocketAddress dialer, InetSocketAddress accepted) throws IOException {
        OptionalLong inode = inode(dialer, accepted);
        if (inode.isEmpty()) {
            return OptionalLong.empty();
        }
        return ProcessTable.now().all().stream().mapToLong(Long::longValue)
                .filter(pid -> holds(pid, inode.getAsLong())).findFirst();
    }

    /** A program with dual-stack sockets, as Java's are, has its IPv4 connections in the table of IPv6. */
    private static OptionalLong inode(InetSocketAddress dialer, InetSocketAddress accepted) throws IOException {
        long single = SystemCalls.inode(dialer, accepted);
        if (single >= 0) return single == 0 ? OptionalLong.empty() : OptionalLong.of(single);
        if (dialer.getAddress() instanceof Inet4Address) {
            OptionalLong inode = inode("/proc/net/tcp", dialer, accepted);
            if (inode.isPresent()) {
                return inode;
            }
        }
        return inode("/proc/net/tcp6", dialer, accepted);
    }

    /** Reads only up to the connection's row, and parses only rows with its port: a busy machine has many. */
    private static OptionalLong inode(String table, InetSocketAddress dialer, InetSocketAddress accepted)
            throws IOException {
        String port = String.format(Locale.ROOT, ":%04X ", dialer.getPort());
        try (Stream<String> rows = Files.lines(Path.of(table))) {
            return rows.filter(row -> row.contains(port))
                    .flatMap(row -> InetSocket.parse(row, (local, remote, inode) -> true).stream())
                    .filter(socket -> socket.local().equals(dialer) && socket.remote().equals(accepted))
                    .limit(1).mapToLong(InetSocket::inode).filter(inode -> inode != 0).findFirst();
        } catch (UncheckedIOException e) {
            throw e.getCause();
        }
    }

    private static boolean holds(long pid, long inode) {
        return InetSocket.heldBy(pid).contains(inode);
    }
}
