package io.minos.scenarios.scenario.compose;

import io.minos.scenarios.scenario.compose.ServiceFacts.Setting;
import java.util.Comparator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * The port at which a node listens for clients.
 *
 * @param doubt why it may be another one
 */
record ServicePort(int number, Optional<String> doubt) {
    /** The names of the settings with which a server tells clients where to connect. */
    private static final Pattern ADVERTISING = Pattern.compile(".*(advertis|announce|broadcast|connect_address).*");

    private static final Pattern OWN_MACHINE =
            Pattern.compile("(?<![\\w.-])(localhost|127(\\.\\d+){3}|host\\.docker\\.internal)(?![\\w.-])");
    /** The names of the settings that say where a server listens, and of those that say so for its clients. */
    private static final Pattern LISTENING = Pattern.compile("(.*_)?(listen(er)?s?|bind|addr(ess)?|port)(_.*)?");

    private static final Pattern FOR_CLIENTS = Pattern.compile("(.*_)?(client|sql|https?|api|rest)(_.*)?|port");
    private static final Pattern FOR_OTHERS =
            Pattern.compile(".*(peer|raft|cluster|gossip|metric|jmx|admin|console|master|primary|server_).*");
    private static final Pattern PORT = Pattern.compile("(?:^|:)([1-9]\\d{1,4})(?![\\w.])");
    /** The names of the settings whose address is the server's own, however it is spelled. */
    private static final Pattern SURELY_OWN = Pattern.compile("port|.*(listen|bind|advertis|announce).*");

    private static final Pattern HOST_AND_PORT = Pattern.compile("(?<![\\w.$-])([A-Za-z0-9][\\w.-]*):\\d");
    private static final Pattern CHECKED = Pattern.compile("(?:localhost|127\\.0\\.0\\.1):(\\d{2,5})\\b");

    /** @param peers the nodes, of which this is one */
    static Optional<ServicePort> of(ServiceFacts node, List<ServiceFacts> peers, List<ServiceFacts> all) {
        Set<Integer> listening = node.seen.map(TrialStart.Seen::listens).orElse(Set.of());
        Optional<ServicePort> known =
                node.known.filter(KnownProgram::hasClients).map(row -> ofKnown(node, row, peers));
        if (known.isPresent() && listening.isEmpty()) {
            return known;
        } else if (known.isPresent() && listening.contains(known.get().number)) {
            return Optional.of(new ServicePort(known.get().number, Optional.empty()));
        }
        Set<Integer> candidates = candidates(node, all);
        return candidates.stream()
                .max(Comparator.comparing(port -> likelihood(port, node, peers, all)))
                .map(best -> {
                    List<Integer> others = candidates.stream()
                            .filter(port -> !port.equals(best))
                            .toList();
                    boolean isShown = !listening.isEmpty() || node.ports().contains(best);
                    return new ServicePort(
                            best,
                            !others.isEmpty()
                                    ? Optional.of(node.name() + " also has the ports " + others)
                                    : isShown ? Optional.empty() : Optional.of(node.name() + " does not declare it"));
                })
                .or(() -> ofImageName(node));
    }

    /** An image that is made from a store's often has the store in its name, but so has many a tool. */
    private static Optional<ServicePort> ofImageName(ServiceFacts node) {
        String name = node.service.definition().path("image").asText("").replaceFirst(".*/", "");
        return Stream.of(name.split("[-_:]", -1))
                .flatMap(word -> KnownProgram.withImage(word).stream())
                .filter(KnownProgram::hasClients)
                .findFirst()
                .map(row -> new ServicePort(row.ports().get(0), Optional.of("only the name of the image suggests it")));
    }

    private static ServicePort ofKnown(ServiceFacts node, KnownProgram program, List<ServiceFacts> peers) {
        int usual = program.ports().get(0);
        List<Integer> declared = node.service.ports();
        Optional<Integer> stated = reachableListener(node)
                .or(() -> portsIn(node, name -> isClientSetting(name, program)).findFirst());
        if (stated.isPresent() || declared.contains(usual)) {
            return new ServicePort(stated.orElse(usual), Optional.empty());
        }
        // Publishing a port does not move a server there, so it is likely to listen where its peers do.
        boolean hasUsualPeer =
                peers.stream().anyMatch(peer -> peer.service.ports().contains(usual));
        return declared.stream()
                .filter(port -> !program.ports().contains(port))
                .filter(port -> !hasUsualPeer || node.mentions(Pattern.compile("\\b" + port + "\\b")))
                .findFirst()
                .map(port ->
                        new ServicePort(port, Optional.of(node.name() + " declares it, but the usual one is " + usual)))
                .orElse(new ServicePort(
                        usual,
                        node.ports().contains(usual)
                                ? Optional.empty()
                                : Optional.of("it is the usual one, and " + node.name() + " does not declare it")));
    }

    /** Examples are {@code port}, {@code clientPort}, {@code PGPORT} and {@code REDIS_PORT_NUMBER}. */
    private static boolean isClientSetting(String name, KnownProgram program) {
        String owner = name.replaceFirst("_?(tcp_)?port(_number)?$", "");
        return !owner.equals(name)
                ? owner.matches("|pg|(.*_)?client") || program.images().contains(owner)
                : name.matches("(.*_)?listen_client_urls|sql_addr");
    }

    /** Of several listeners, as in Kafka, returns one that does not send its clients to their own machine. */
    private static Optional<Integer> reachableListener(ServiceFacts node) {
        return node.settings.stream()
                .filter(one -> one.name().matches(".*advertised?_(listeners|kafka_addr)"))
                .flatMap(one -> Stream.of(one.value().split(",", -1)))
                .sorted(Comparator.comparing(OWN_MACHINE.asPredicate()::test))
                .flatMap(ServicePort::ports)
                .findFirst();
    }

    /** Returns the ports at which it was seen to listen, or else those that anything suggests. */
    static Set<Integer> candidates(ServiceFacts service, List<ServiceFacts> all) {
        Set<Integer> ports = new LinkedHashSet<>(
                new TreeSet<>(service.seen.map(TrialStart.Seen::listens).orElse(Set.of())));
        if (ports.isEmpty()) {
            ports.addAll(service.ports());
            all.forEach(other -> ports.addAll(other.dials(service)));
            checked(service).forEach(ports::add);
            ownPorts(service, all, name -> true).forEach(ports::add);
        }
        return ports;
    }

    private static int likelihood(int port, ServiceFacts node, List<ServiceFacts> peers, List<ServiceFacts> all) {
        List<ServiceFacts> dialers = all.stream()
                .filter(other -> other != node && other.dials(node).contains(port))
                .toList();
        int sum = KnownProgram.withClientPort(port).isPresent() ? 3 : 0;
        sum += dialers.stream().anyMatch(other -> !peers.contains(other) && !other.has(KnownProgram.Role.TOOL)) ? 3 : 0;
        sum += peers.stream().anyMatch(peer -> peer.service.ports().contains(port)) ? 2 : 0;
        sum += ownPorts(node, all, FOR_CLIENTS.asMatchPredicate()).anyMatch(own -> own == port) ? 2 : 0;
        sum += checked(node).anyMatch(own -> own == port) ? 1 : 0;
        sum -= dialers.stream().anyMatch(peers::contains) ? 2 : 0;
        return sum - (portsIn(node, FOR_OTHERS.asMatchPredicate()).anyMatch(own -> own == port) ? 3 : 0);
    }

    /** A variable such as {@code DB_PORT} has the port of another service. */
    private static Stream<Integer> ownPorts(ServiceFacts service, List<ServiceFacts> all, Predicate<String> name) {
        List<Integer> ofOthers = all.stream()
                .filter(other -> !other.origin().equals(service.origin())
                        || !other.program().equals(service.program()))
                .flatMap(other -> Stream.concat(
                        service.dials(other).stream(),
                        other.known.stream()
                                .filter(row -> !row.equals(service.origin()))
                                .flatMap(row -> row.ports().stream().limit(1))))
                .toList();
        return service.settings.stream()
                .filter(one -> LISTENING.asMatchPredicate().and(name).test(one.name()))
                .filter(one -> !leadsElsewhere(one, service, all))
                .map(Setting::value)
                .flatMap(ServicePort::ports)
                .filter(port -> !ofOthers.contains(port));
    }

    /** Returns whether the setting has the port of a server that is neither this one nor a peer, in the file or not. */
    private static boolean leadsElsewhere(Setting setting, ServiceFacts service, List<ServiceFacts> all) {
        if (SURELY_OWN.matcher(setting.name()).matches()) {
            return false;
        }
        List<String> hosts = hostsOf(setting, service);
        if (hosts.isEmpty()) {
            return setting.name().matches("(.*_)?(db|database)_port")
                    && !service.ports().isEmpty()
                    && ports(setting.value()).noneMatch(service.ports()::contains);
        }
        return hosts.stream()
                .noneMatch(host -> host.matches("localhost|0\\.0\\.0\\.0|127(\\.\\d+){3}")
                        || all.stream()
                                .anyMatch(peer -> peer.origin().equals(service.origin()) && peer.isNamedIn(host)));
    }

    /** Returns the hosts in its value, or else, for {@code DB_PORT}, that of a setting such as {@code DB_HOST}. */
    private static List<String> hostsOf(Setting setting, ServiceFacts service) {
        List<String> inValue = HOST_AND_PORT
                .matcher(setting.value())
                .results()
                .map(found -> found.group(1))
                .toList();
        if (!inValue.isEmpty() || !setting.name().endsWith("_port")) {
            return inValue;
        }
        return Stream.of("host", "hostname", "host_name", "server", "addr", "address")
                .flatMap(word -> service.values(setting.name().replaceFirst("port$", word)).stream())
                .filter(host -> host.matches("[A-Za-z0-9][\\w.-]*"))
                .toList();
    }

    private static Stream<Integer> portsIn(ServiceFacts service, Predicate<String> name) {
        return service.settings.stream()
                .filter(setting -> name.test(setting.name()))
                .map(Setting::value)
                .flatMap(ServicePort::ports);
    }

    private static Stream<Integer> ports(String text) {
        return valid(PORT.matcher(text).results());
    }

    private static Stream<Integer> checked(ServiceFacts service) {
        return valid(CHECKED.matcher(service.healthCheck()).results());
    }

    private static Stream<Integer> valid(Stream<MatchResult> found) {
        return found.map(one -> Integer.valueOf(one.group(1))).filter(port -> port <= 0xffff);
    }

    /** Returns the name of a setting with which it sends clients to their own machine. */
    static Optional<String> advertisesOwnMachine(ServiceFacts service) {
        return service.settings.stream()
                .filter(one -> ADVERTISING.matcher(one.name()).matches()
                        && OWN_MACHINE.matcher(one.value()).find())
                .map(Setting::name)
                .findFirst();
    }
}
