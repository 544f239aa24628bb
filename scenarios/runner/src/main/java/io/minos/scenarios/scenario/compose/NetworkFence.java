package io.minos.scenarios.scenario.compose;

import io.minos.nemesis.process.Host;
import io.minos.scenarios.scenario.section.PlacedText;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * The firewall of a sandbox. A job in the user's file may be meant for the user's own stack, whose published ports are
 * at every address of this machine. So these addresses stay closed even with {@code outbound}, unless they are named.
 */
final class NetworkFence {
    private static final String HOST_GATEWAY = "host-gateway";
    private static final Set<String> MACHINE_NAMES =
            Set.of(HOST_GATEWAY, "host.docker.internal", "host.containers.internal");
    private static final String OCTET = "(?:25[0-5]|2[0-4]\\d|1\\d\\d|[1-9]?\\d)";
    private static final Pattern IPV4 = Pattern.compile(OCTET + "(?:\\." + OCTET + "){3}");
    private static final Pattern ENTRY = Pattern.compile("([^:]+)(?::([1-9]\\d{0,4}))?");
    private static final Pattern ADDRESS = Pattern.compile("[\\p{XDigit}.:]+(/\\d+)?");
    /** A local route also covers an interface that is down, and a range that the machine answers for. */
    private static final String LOCAL_ROUTES = "PATH=$PATH:/usr/sbin:/sbin; ip -o route show table all type local";

    private static final String RULES = """
            table inet minos-fence {
              chain closed {
                tcp flags & (syn | ack) == syn reject with tcp reset
                meta l4proto udp ct state new reject
              }
              chain output {
                type filter hook output priority filter;
                oifname lo accept
                ip daddr { %s, 224.0.0.0/4 } accept
                meta pkttype broadcast accept
                meta l4proto { tcp, udp } th dport 53 accept
                %s
              }
            }
            """;

    /**
     * An entry of {@code reachable}.
     *
     * @param host an IPv4 address, or one of the engines' names for this machine
     * @param port 0 for all
     */
    record Reachable(String host, int port) {
        static Reachable read(PlacedText element) {
            Matcher parts = ENTRY.matcher(element.text());
            if (parts.matches()
                    && (MACHINE_NAMES.contains(parts.group(1))
                            || IPV4.matcher(parts.group(1)).matches())) {
                int port = parts.group(2) == null ? 0 : Integer.parseInt(parts.group(2));
                if (port <= 0xffff) {
                    return new Reachable(parts.group(1), port);
                }
            }
            throw element.place()
                    .wrong("must be host.docker.internal or an IPv4 address, with or without a :PORT, not "
                            + element.text());
        }
    }

    private final ComposeSection section;
    private final Collection<String> project;
    private final List<String> machine;

    /**
     * @param project the addresses of the run's own containers
     * @param machine the addresses of this machine, which only {@code outbound} needs
     */
    NetworkFence(ComposeSection section, Collection<String> project, List<String> machine) {
        this.section = section;
        this.project = project;
        this.machine = machine;
    }

    static List<String> machineAddresses() throws IOException {
        return Host.HERE
                .run(LOCAL_ROUTES)
                .lines()
                .flatMap(route -> Stream.of(route.split(" ", -1)).limit(2))
                .filter(ADDRESS.asMatchPredicate())
                .toList();
    }

    /** Returns whether the rules depend on what the engine's names for this machine stand for. */
    boolean needsHostsFile() {
        return section.outbound() || !section.reachable().isEmpty();
    }

    /**
     * Returns the rules for {@code nft}.
     *
     * @param gateway this machine's address in the run's network
     * @param hostsFile the sandbox's {@code /etc/hosts}
     */
    String rules(ComposeService service, String gateway, String hostsFile) {
        List<String> gateways = Stream.concat(Stream.of(gateway), gateways(service, hostsFile))
                .distinct()
                .toList();
        List<String> rules = new ArrayList<>();
        for (Reachable named : section.reachable()) {
            String port = named.port() == 0 ? "" : " meta l4proto { tcp, udp } th dport " + named.port();
            for (String address : MACHINE_NAMES.contains(named.host()) ? gateways : List.of(named.host())) {
                rules.add(to(address) + port + " accept");
            }
        }
        if (section.outbound()) {
            Stream.of(gateways, machine, List.of("fe80::/10", "ff00::/8"))
                    .flatMap(List::stream)
                    .distinct()
                    .forEach(address -> rules.add(to(address) + " goto closed"));
        } else {
            rules.add("goto closed");
        }
        return RULES.formatted(String.join(", ", project), String.join("\n", rules));
    }

    /** An engine can be configured to give these names an address that no interface has. */
    private static Stream<String> gateways(ComposeService service, String hostsFile) {
        List<String> names = new ArrayList<>(MACHINE_NAMES);
        ComposeService.texts(service.definition().path("extra_hosts")).stream()
                .map(entry -> entry.split("[=:]", 2))
                .filter(entry -> entry.length == 2 && entry[1].equals(HOST_GATEWAY))
                .forEach(entry -> names.add(entry[0]));
        return hostsFile
                .lines()
                .map(line -> List.of(line.strip().split("\\s+", -1)))
                .filter(words -> words.stream().anyMatch(names::contains))
                .map(words -> words.get(0))
                .filter(ADDRESS.asMatchPredicate());
    }

    private static String to(String address) {
        return (address.contains(":") ? "ip6" : "ip") + " daddr " + address;
    }
}
