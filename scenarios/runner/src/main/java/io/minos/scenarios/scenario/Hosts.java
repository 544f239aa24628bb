package io.minos.scenarios.scenario;

import com.fasterxml.jackson.databind.JsonNode;
import io.minos.format.FileValue;
import io.minos.format.Key;
import io.minos.format.Mapping;
import io.minos.format.Section;
import io.minos.format.Types;
import io.minos.format.ValueType;
import io.minos.format.YamlTree;
import io.minos.nemesis.process.Placeholders;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.IntStream;

/**
 * The hosts that a cluster's nodes run on, in place of this machine.
 *
 * @param places in the nodes' order; empty: network namespaces that Minos makes on this machine
 */
public record Hosts(List<Place> places) {
    /** In place of hosts: a network for each node, and all else is this machine's. */
    public static final String NAMESPACES = "namespaces";

    private static final String TEMPORARY = "/tmp";
    private static final Pattern IPV4 = Pattern.compile("\\d{1,3}(\\.\\d{1,3}){3}");
    private static final Pattern CONTAINER_TOOL = Pattern.compile(".*(docker|podman|nerdctl|kubectl|crictl)");
    private static final Pattern CONTAINER_VERB = Pattern.compile("exec|run");
    private static final Pattern INPUT_FLAG = Pattern.compile("--stdin|--interactive|-[dqt]*i[dqt]*");
    /** The word may also be the value of an option, or follow {@code exec} as a name. */
    private static final Pattern KUBECTL_DEBUG = Pattern.compile("(?!.* exec ).*kubectl( .*)? debug .*");

    private static final List<String> NODES =
            IntStream.rangeClosed(1, Scenario.NODES_MAX).mapToObj(i -> "n" + i).toList();

    private static final Section<Place> HOST = new Section<>("host", Hosts::place);
    private static final Key<String> RUN = HOST.key(
                    "run",
                    Types.TEXT,
                    "This prefix, such as `ssh a`, makes a command"
                            + " run on the host. It must not ask for a password.")
            .required()
            .from(Place::run);
    private static final Key<String> ADDRESS = HOST.key(
                    "address", Types.TEXT, "The other hosts reach the node at this" + " IPv4 address.")
            .byDefault("the address that the host reports")
            .fromOptional(Place::address);
    private static final Key<String> DIRECTORY = HOST.key(
                    "directory",
                    Types.TEXT,
                    "The node keeps its data under this" + " absolute path on the host, until the run ends.")
            .orElse(TEMPORARY)
            .from(Place::directory)
            .always();
    private static final ValueType<Place> PLACE = Types.either(
            Types.TEXT.map(run -> new Place(run, Optional.empty(), TEMPORARY), Place::run),
            place -> place.address().isEmpty() && place.directory().equals(TEMPORARY),
            HOST);
    static final ValueType<Hosts> TYPE = Types.either(
            Types.parsed(
                            "`namespaces`",
                            "namespaces, or a command prefix for each node such as {n1: ssh a, n2: ssh b}",
                            Hosts::namespaces,
                            hosts -> NAMESPACES)
                    .keywords(Map.of("enum", List.of(NAMESPACES))),
            Hosts::areNamespaces,
            Types.map(PLACE)
                    .mapAt(Hosts::numbered, Hosts::byNode)
                    .described(
                            "mapping of nodes to texts or mappings", Map.of("propertyNames", Map.of("enum", NODES))));

    /**
     * One host.
     *
     * @param run the prefix that leads a command there, such as {@code ssh n1}
     * @param address where the other hosts reach it; empty: the host knows
     * @param directory below which the run keeps the node's data meanwhile
     */
    public record Place(String run, Optional<String> address, String directory) {
        public Place {
            if (KUBECTL_DEBUG.matcher(String.join(" ", Template.words(run))).matches()) {
                throw new IllegalArgumentException("cannot be kubectl debug, which would add a container for each"
                        + " command: run it once with --container minos, and write kubectl exec POD -c minos --");
            }
            Placeholders.unknown(run, List.of()).ifPresent(name -> {
                throw new IllegalArgumentException(
                        "cannot have {" + name + "}: Minos fills no names into the prefix of a host");
            });
            address.filter(text -> !IPV4.matcher(text).matches()).ifPresent(text -> {
                throw new IllegalArgumentException("address must look like 10.0.0.1, not \"" + text + "\"");
            });
            if (!directory.startsWith("/")) {
                throw new IllegalArgumentException("directory must begin with a slash, not \"" + directory + "\"");
            }
        }

        /**
         * Returns the prefix's words. Container tools pass on no input unless they are told to, and the host needs it
         * for the heartbeat, so {@code -i} is added to their {@code exec} and {@code run}.
         */
        public List<String> words() {
            List<String> words = new ArrayList<>(Template.words(run));
            int verb = verb(words);
            if (verb > 0 && words.stream().skip(verb).noneMatch(INPUT_FLAG.asMatchPredicate())) {
                words.add(verb + 1, "-i");
            }
            return words;
        }

        /** Returns the index of a container tool's subcommand, also behind ssh or sudo; -1 if there is none. */
        private static int verb(List<String> words) {
            int tool = indexOf(CONTAINER_TOOL, words, 0);
            return tool < 0 ? -1 : indexOf(CONTAINER_VERB, words, tool + 1);
        }

        private static int indexOf(Pattern wanted, List<String> words, int from) {
            return IntStream.range(from, words.size())
                    .filter(i -> wanted.matcher(words.get(i)).matches())
                    .findFirst()
                    .orElse(-1);
        }
    }

    public Hosts {
        places = List.copyOf(places);
    }

    public boolean areNamespaces() {
        return places.isEmpty();
    }

    /** @param text as a scenario file has it after {@code hosts:} */
    public static Hosts parse(String option, String text) {
        Section<Mapping> section = Section.of(option);
        Key<Hosts> key = section.key(ClusterSection.HOSTS);
        JsonNode tree = YamlTree.read(option, key.name() + ": " + text, ScenarioException::new);
        return section.open(FileValue.top(option, tree, ScenarioException::new)).get(key);
    }

    private static Hosts namespaces(String text) {
        if (!text.equals(NAMESPACES)) throw new IllegalArgumentException(text);
        return new Hosts(List.of());
    }

    private static Place place(Mapping host) {
        return new Place(host.get(RUN), host.find(ADDRESS), host.get(DIRECTORY));
    }

    private static Hosts numbered(Map<String, Place> given, FileValue hosts) {
        Map<String, Place> byNode = new TreeMap<>();
        given.forEach((name, place) -> {
            String node = name.toLowerCase(Locale.ROOT);
            if (!NODES.contains(node) || byNode.put(node, place) != null) {
                throw hosts.entry(name).wrong("is not a field; there are " + String.join(", ", NODES));
            }
        });
        List<String> named = List.copyOf(byNode.keySet());
        for (int i = 0; i < named.size(); i++) {
            if (!named.get(i).equals(NODES.get(i))) {
                throw hosts.entry(NODES.get(i)).wrong("is missing, and there is " + named.get(i));
            }
        }
        if (named.isEmpty()) throw hosts.wrong("must name a host for n1");
        return new Hosts(List.copyOf(byNode.values()));
    }

    private Map<String, Place> byNode() {
        Map<String, Place> byNode = new TreeMap<>();
        places.forEach(place -> byNode.put(NODES.get(byNode.size()), place));
        return byNode;
    }
}
