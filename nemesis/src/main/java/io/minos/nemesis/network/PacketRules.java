package io.minos.nemesis.network;

import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.Locale;
import java.util.function.Function;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * What the packet filter of a node's host is told, in the language of nft(8): of packets between two nodes, and on shared hosts of the nodes' ports alone, so that whatever
 * else these hosts say to each other is left in peace. The counters stand before and behind the faults.
 */
final class PacketRules {
    /** Argument: the table. It is one transaction, which fails if the {@link #expiry} has passed. */
    static final String RENEW = "nft \"delete element ip $1 alive { 0.0.0.0 }; add element ip $1 alive { 0.0.0.0 }\"";

    private static final int BEFORE_TRANSLATION = -110;
    private static final int BEFORE_FAULTS = -30;
    private static final int FAULTS = -20;
    private static final int BEHIND_FAULTS = -10;
    private static final int BEHIND_TRANSLATION = 110;
    /** Of a rate. */
    private static final int PARTS = 1_000_000;

    private static final String OFFERED = "offered-";
    private static final String DELIVERED = "delivered-";
    private static final String HIT = "hit";
    private static final int DNS_PORT = 53;
    private static final Pattern COUNTER = Pattern.compile("counter (\\S+) \\{\\s*packets (\\d+) bytes (\\d+)");

    private PacketRules() {}

    /** Counts what comes to this node from each of the others. */
    static String meter(String table, HostedNode to, Collection<HostedNode> from) {
        Stream<String> counters = from.stream()
                .flatMap(node -> Stream.of(counter(OFFERED + node.name()), counter(DELIVERED + node.name())));
        return table(
                table,
                counters.collect(Collectors.joining())
                        + chain(
                                "before",
                                "input",
                                BEFORE_FAULTS,
                                from.stream()
                                        .flatMap(node -> arriving(node, to)
                                                .map(match -> match + " counter name " + OFFERED + node.name())))
                        + chain(
                                "behind",
                                "input",
                                BEHIND_FAULTS,
                                from.stream()
                                        .flatMap(node -> arriving(node, to)
                                                .map(match -> match + " counter name " + DELIVERED + node.name()))));
    }

    /** Bytes from this node, by what nft lists of a meter's counters. */
    static Traffic traffic(String listed, String from) {
        return new Traffic(counted(listed, OFFERED + from, 3), counted(listed, DELIVERED + from, 3));
    }

    /** Counts, in the switch of namespaces, what takes these ways and is not TCP. */
    static String datagramMeter(String table, Collection<Way> ways, Function<String, HostedNode> nodes) {
        Function<String, Stream<String>> counting = prefix -> ways.stream()
                .map(way -> between(way, nodes) + " meta l4proto != tcp counter name " + prefix + name(way));
        return table(
                table,
                ways.stream()
                                .map(way -> counter(OFFERED + name(way)) + counter(DELIVERED + name(way)))
                                .collect(Collectors.joining())
                        + chain("before", "forward", BEFORE_FAULTS, counting.apply(OFFERED))
                        + chain("behind", "forward", BEHIND_FAULTS, counting.apply(DELIVERED)));
    }

    /** Returns the bytes on the way, from what nft lists of a {@link #datagramMeter}. */
    static Traffic datagrams(String listed, Way way) {
        return traffic(listed, name(way));
    }

    /** Also drops refusals, in both directions: no dialer learns across a cut that a port is closed. */
    static String dropDatagrams(String table, Collection<Way> ways, Function<String, HostedNode> nodes) {
        return fault(
                table,
                "forward",
                ways.stream()
                        .flatMap(way -> Stream.of(
                                between(way, nodes) + " meta l4proto != tcp",
                                between(way, nodes) + " tcp flags rst",
                                between(way.back(), nodes) + " tcp flags rst"))
                        .map(match -> hitting(match, "drop")));
    }

    private static String name(Way way) {
        return way.from() + "-to-" + way.to();
    }

    private static String between(Way way, Function<String, HostedNode> nodes) {
        return "ip saddr " + nodes.apply(way.from()).ip() + " ip daddr "
                + nodes.apply(way.to()).ip();
    }

    /** Packets, by what nft lists of the counters of a fault's table. */
    static long hit(String listed) {
        return counted(listed, HIT, 2);
    }

    private static long counted(String listed, String counter, int group) {
        Matcher found = COUNTER.matcher(listed);
        while (found.find()) {
            if (found.group(1).equals(counter)) {
                return Long.parseLong(found.group(group));
            }
        }
        throw new IllegalStateException("nft lists no counter " + counter);
    }

    /** @param part of the packets, from 0 to 1; 1: nothing comes through */
    static String drop(String table, HostedNode to, Collection<HostedNode> from, double part) {
        return fault(
                table,
                "input",
                from.stream().flatMap(node -> arriving(node, to).map(match -> hitting(match + some(part), "drop"))));
    }

    /** Sends this part of the packets twice. */
    static String duplicate(String table, HostedNode from, Collection<HostedNode> to, double part) {
        return fault(
                table,
                "output",
                to.stream()
                        .flatMap(node ->
                                leaving(from, node).map(match -> hitting(match + some(part), "dup to " + node.ip()))));
    }

    /** Leads this part of the packets into the {@link SlowLane}, but no more than it lets pass. */
    static String holdBack(String table, HostedNode from, Collection<HostedNode> to, double part) {
        return holdBack(table, "output", FAULTS, to.stream().flatMap(node -> leaving(from, node)), part);
    }

    /** Does the same in the switch of namespaces, where the relay's packets have got their sender's address back. */
    static String holdBack(String table, Collection<Way> ways, Function<String, HostedNode> nodes, double part) {
        return holdBack(table, "postrouting", BEHIND_TRANSLATION, ways.stream().map(way -> between(way, nodes)), part);
    }

    private static String holdBack(String table, String hook, int priority, Stream<String> matches, double part) {
        String limit = "limit rate " + SlowLane.PACKETS_PER_SECOND_MAX + "/second";
        String lane = "  chain lane {\n    " + hitting(limit, "meta priority set " + SlowLane.CLASS) + "\n  }\n";
        return table(
                table,
                counter(HIT)
                        + lane
                        + chain("faults", hook, priority, matches.map(match -> match + some(part) + " jump lane")));
    }

    /** Of the whole host, since a question does not tell which program asks. It comes before addresses are translated, which gives Docker's name server another port. */
    static String refuseLookups(String table) {
        return table(
                table,
                counter(HIT)
                        + chain(
                                "faults",
                                "output",
                                BEFORE_TRANSLATION,
                                Stream.of("udp", "tcp")
                                        .map(protocol -> hitting(protocol + " dport " + DNS_PORT, "reject"))));
    }

    /**
     * Returns commands that make the kernel ignore a fault's rules after the timeout, unless {@link #RENEW} is run.
     * That ends a fault whose script was killed, as happens when a debug container ends.
     */
    static String expiry(String table, Duration timeout) {
        return "add set ip " + table + " alive { type ipv4_addr; flags timeout; timeout "
                + timeout.toSeconds() + "s; }\n"
                + "add element ip " + table + " alive { 0.0.0.0 }\n"
                + "insert rule ip " + table + " faults ip saddr & 0.0.0.0 != @alive accept\n";
    }

    private static String some(double part) {
        return part == 1
                ? ""
                : String.format(Locale.ROOT, " numgen random mod %d < %d", PARTS, Math.round(part * PARTS));
    }

    private static String hitting(String match, String action) {
        return match + " counter name " + HIT + " " + action;
    }

    private static String fault(String table, String hook, Stream<String> rules) {
        return table(table, counter(HIT) + chain("faults", hook, FAULTS, rules));
    }

    private static String table(String name, String content) {
        return "table ip " + name + " {\n" + content + "}\n";
    }

    private static String counter(String name) {
        return "  counter " + name + " {}\n";
    }

    private static String chain(String name, String hook, int priority, Stream<String> rules) {
        return "  chain " + name + " {\n    type filter hook " + hook + " priority " + priority + "; policy accept;\n"
                + rules.map(rule -> "    " + rule + "\n").collect(Collectors.joining()) + "  }\n";
    }

    private static Stream<String> arriving(HostedNode from, HostedNode to) {
        return ports(from, to).map(ports -> "ip saddr " + from.ip() + ports);
    }

    private static Stream<String> leaving(HostedNode from, HostedNode to) {
        return ports(from, to).map(ports -> "ip daddr " + to.ip() + ports);
    }

    /** Everything between dedicated hosts; else TCP and UDP to the ports of {@code to}, and from those of {@code from}. */
    private static Stream<String> ports(HostedNode from, HostedNode to) {
        if (from.dedicated() && to.dedicated()) {
            return Stream.of("");
        }
        return Stream.of(" tcp", " udp")
                .flatMap(protocol -> Stream.of(
                        protocol + " dport " + set(to.ports()),
                        protocol + " sport " + set(from.ports()) + protocol + " dport != " + set(to.ports())));
    }

    private static String set(List<Integer> ports) {
        return ports.stream().map(String::valueOf).collect(Collectors.joining(", ", "{ ", " }"));
    }
}
