package io.minos.scenarios.scenario;

import io.minos.format.FileValue;
import io.minos.format.Mapping;
import io.minos.nemesis.process.Placeholders;
import io.minos.scenarios.scenario.section.PlacedText;
import io.minos.scenarios.scenario.section.ProgramKeys;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * The ports, address lists and configuration files of a node that a scenario describes by commands.
 *
 * @param peerPorts the names of the ports on which nodes reach each other; {@link #CLIENT} comes first if it is there
 * @param lists by the name that stands for each in commands and files
 * @param files the templates, by their paths below the node's data directory
 */
public record NodeLayout(List<String> peerPorts, Map<String, AddressList> lists, Map<String, String> files) {
    /** Names the port for clients among the ports, if nodes reach each other there too. */
    public static final String CLIENT = "client";
    /** The placeholder for the name that leads other nodes to a node, wherever it is. */
    public static final String DNS_NAME = "dns-name";
    /** The placeholders that name a node and its address for clients. */
    static final List<String> NODE_NAMES = List.of("name", "id", "host", "port");

    static final NodeLayout DEFAULT = new NodeLayout(List.of("peer"), standardLists("peer"), Map.of());

    private static final Pattern NAME = Pattern.compile("[a-z][a-z0-9-]*");
    private static final String NAME_RULE = "must be a name of small letters, digits and hyphens, such as ";
    private static final int PORTS_MAX = 64;
    /** The files travel to a node's host as arguments of a command, and ssh makes one argument of them all. */
    private static final int FILE_BYTES_MAX = 64 << 10;

    public NodeLayout {
        peerPorts = List.copyOf(peerPorts);
        lists = Collections.unmodifiableMap(new LinkedHashMap<>(lists));
        files = Collections.unmodifiableMap(new LinkedHashMap<>(files));
    }

    /** Returns the placeholder of a port. */
    public static String placeholder(String port) {
        return port + "-port";
    }

    /** Returns whether nodes reach each other on the port for clients. */
    public boolean peersUseClientPort() {
        return peerPorts.contains(CLIENT);
    }

    /** Returns the placeholders of the commands that Minos runs on its own machine. */
    List<String> names() {
        return Stream.of(
                        NODE_NAMES.stream(),
                        peerPorts.stream().map(NodeLayout::placeholder),
                        lists.keySet().stream(),
                        Stream.of("nodes", DNS_NAME))
                .flatMap(names -> names)
                .toList();
    }

    /** Returns the placeholders of the start command and of the files. */
    List<String> namesWithData() {
        return Stream.concat(names().stream(), Stream.of("data")).toList();
    }

    static NodeLayout read(Mapping cluster, List<String> settings) {
        List<String> ports = cluster.find(ProgramKeys.PORTS)
                .map(given -> ports(cluster, given))
                .orElse(DEFAULT.peerPorts);
        Map<String, AddressList> lists = lists(cluster, ports);
        List<String> names = new ArrayList<>(new NodeLayout(ports, lists, Map.of()).namesWithData());
        names.addAll(settings);
        return new NodeLayout(ports, lists, files(cluster, names));
    }

    private static List<String> ports(Mapping cluster, List<PlacedText> given) {
        List<String> ports = new ArrayList<>();
        for (PlacedText port : given) {
            if (!NAME.matcher(port.text()).matches()) {
                throw port.place().wrong(NAME_RULE + "raft, not \"" + port.text() + "\"; Minos chooses the numbers");
            } else if (ports.contains(port.text())) {
                throw port.place().wrong("names the port " + port.text() + " a second time");
            }
            ports.add(port.text().equals(CLIENT) ? 0 : ports.size(), port.text());
        }
        if (ports.isEmpty() || ports.size() > PORTS_MAX) {
            throw cluster.wrong(
                    ProgramKeys.PORTS,
                    "must name 1 to " + PORTS_MAX
                            + " ports; write [client] if nodes reach each other on the port for clients");
        }
        return ports;
    }

    private static Map<String, AddressList> standardLists(String port) {
        String address = "{host}:{" + placeholder(port) + "}";
        Map<String, AddressList> lists = new LinkedHashMap<>();
        lists.put("peers", AddressList.joined(AddressList.Of.OTHERS, address, ","));
        lists.put("cluster", AddressList.joined(AddressList.Of.ALL, "{name}=" + address, ","));
        return lists;
    }

    private static Map<String, AddressList> lists(Mapping cluster, List<String> ports) {
        Map<String, AddressList> lists = standardLists(ports.get(0));
        List<String> taken = new NodeLayout(ports, lists, Map.of()).namesWithData();
        // Another node's port for clients has no proxy between the nodes, unless it is among the ports.
        List<String> inEach = taken.stream()
                .filter(name -> NODE_NAMES.contains(name) || name.equals(DNS_NAME) || name.endsWith("-port"))
                .filter(name -> !name.equals("port") || ports.contains(CLIENT))
                .toList();
        Map<String, List<String>> roles = new TreeMap<>();
        cluster.get(ProgramKeys.ROLES).forEach((name, role) -> roles.put(name, role.get(ProgramKeys.ROLE_NODES)));
        cluster.get(ProgramKeys.LISTS).forEach((name, list) -> {
            if (!NAME.matcher(name).matches()) {
                throw list.wrong(NAME_RULE + "seeds");
            } else if (taken.contains(name) && !name.equals(DNS_NAME)) { // Older files may have a list of that name.
                throw list.wrong("needs another name, since {" + name + "} has a meaning already");
            }
            lists.put(name, AddressList.read(list, inEach, roles));
        });
        return lists;
    }

    private static Map<String, String> files(Mapping cluster, List<String> names) {
        Map<String, String> files = cluster.get(ProgramKeys.FILES);
        files.forEach((path, text) -> {
            FileValue where = cluster.at(ProgramKeys.FILES).entry(path);
            if (Arrays.stream(path.split("/", -1)).anyMatch(List.of("", ".", "..")::contains)) {
                throw where.wrong("must be a path below {data}, such as conf/node.conf");
            }
            Placeholders.unknown(text, names).ifPresent(name -> {
                throw where.wrong(Template.unknown(name, names));
            });
        });
        if (String.join("", files.values()).getBytes(StandardCharsets.UTF_8).length > FILE_BYTES_MAX) {
            throw cluster.wrong(
                    ProgramKeys.FILES,
                    "are larger than " + (FILE_BYTES_MAX >> 10)
                            + " KiB together; keep what is the same for all nodes in a file beside the scenario");
        }
        return files;
    }
}
