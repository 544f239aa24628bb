package io.minos.scenarios.scenario;

import io.minos.nemesis.process.Placeholders;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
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
    static final List<String> FIELDS = List.of("ports", "lists", "files");
    static final List<String> ROLE_FIELDS = List.of("nodes", "start", "adapter", "ready");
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
        return Stream.of(NODE_NAMES.stream(), peerPorts.stream().map(NodeLayout::placeholder), lists.keySet().stream(),
                Stream.of("nodes", DNS_NAME)).flatMap(names -> names).toList();
    }

    /** Returns the placeholders of the start command and of the files. */
    List<String> namesWithData() {
        return Stream.concat(names().stream(), Stream.of("data")).toList();
    }

    static NodeLayout read(Fields cluster, List<String> settings) {
        List<String> ports = ports(cluster);
        Map<String, AddressList> lists = lists(cluster, ports);
        List<String> names = new ArrayList<>(new NodeLayout(ports, lists, Map.of()).namesWithData());
        names.addAll(settings);
        return new NodeLayout(ports, lists, files(cluster, names));
    }

    private static List<String> ports(Fields cluster) {
        if (!cluster.has("ports")) {
            return DEFAULT.peerPorts;
        }
        List<String> ports = new ArrayList<>();
        for (Fields.Element port : cluster.list("ports", element -> element)) {
            if (!NAME.matcher(port.text()).matches()) {
                throw port.complaint(NAME_RULE + "raft, not \"" + port.text() + "\"; Minos chooses the numbers");
            } else if (ports.contains(port.text())) {
                throw port.complaint("names the port " + port.text() + " a second time");
            }
            ports.add(port.text().equals(CLIENT) ? 0 : ports.size(), port.text());
        }
        if (ports.isEmpty() || ports.size() > PORTS_MAX) {
            throw cluster.complaint(cluster.pathOf("ports"), "must name 1 to " + PORTS_MAX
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

    private static Map<String, AddressList> lists(Fields cluster, List<String> ports) {
        Map<String, AddressList> lists = standardLists(ports.get(0));
        List<String> taken = new NodeLayout(ports, lists, Map.of()).namesWithData();
        // Another node's port for clients has no proxy between the nodes, unless it is among the ports.
        List<String> inEach = taken.stream()
                .filter(name -> NODE_NAMES.contains(name) || name.equals(DNS_NAME) || name.endsWith("-port"))
                .filter(name -> !name.equals("port") || ports.contains(CLIENT)).toList();
        List<String> names = cluster.namesIn("lists");
        Fields all = cluster.section("lists", names);
        for (String name : names) {
            if (!NAME.matcher(name).matches()) {
                throw all.complaint(all.pathOf(name), NAME_RULE + "seeds");
            } else if (taken.contains(name) && !name.equals(DNS_NAME)) { // Older files may have a list of that name.
                throw all.complaint(all.pathOf(name), "needs another name, since {" + name + "} has a meaning already");
            }
            lists.put(name, AddressList.read(all.mapping(name, AddressList.FIELDS), inEach, nodesByRole(cluster)));
        }
        return lists;
    }

    private static Map<String, List<String>> nodesByRole(Fields cluster) {
        Fields roles = cluster.section("roles", cluster.namesIn("roles"));
        return cluster.namesIn("roles").stream().collect(Collectors.toMap(role -> role,
                role -> roles.mapping(role, ROLE_FIELDS).list("nodes", Fields.Element::text)));
    }

    private static Map<String, String> files(Fields cluster, List<String> names) {
        Map<String, String> files = cluster.texts("files");
        files.forEach((path, text) -> {
            String where = cluster.pathOf("files") + "." + path;
            if (Arrays.stream(path.split("/", -1)).anyMatch(List.of("", ".", "..")::contains)) {
                throw cluster.complaint(where, "must be a path below {data}, such as conf/node.conf");
            }
            Placeholders.unknown(text, names).ifPresent(name -> {
                throw cluster.complaint(where, Template.unknown(name, names));
            });
        });
        if (String.join("", files.values()).getBytes(StandardCharsets.UTF_8).length > FILE_BYTES_MAX) {
            throw cluster.complaint(cluster.pathOf("files"), "are larger than " + (FILE_BYTES_MAX >> 10)
                    + " KiB together; keep what is the same for all nodes in a file beside the scenario");
        }
        return files;
    }
}
