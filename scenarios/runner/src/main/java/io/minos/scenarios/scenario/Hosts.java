package io.minos.scenarios.scenario;

import io.minos.nemesis.process.Placeholders;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.IntStream;

/**
 * The hosts that a cluster's nodes run on, in place of this machine.
 *
 * @param places in the nodes' order; empty: network namespaces that Minos makes on this machine
 */
public record Hosts(List<Place> places) {
    static final String FIELD = "hosts";
    /** In place of hosts: a network for each node, and all else is this machine's. */
    public static final String NAMESPACES = "namespaces";

    private static final String RUN = "run";
    private static final String ADDRESS = "address";
    private static final String DIRECTORY = "directory";
    private static final String TEMPORARY = "/tmp";
    private static final Pattern IPV4 = Pattern.compile("\\d{1,3}(\\.\\d{1,3}){3}");
    private static final Pattern CONTAINER_TOOL = Pattern.compile(".*(docker|podman|nerdctl|kubectl|crictl)");
    private static final Pattern CONTAINER_VERB = Pattern.compile("exec|run");
    private static final Pattern INPUT_FLAG = Pattern.compile("--stdin|--interactive|-[dqt]*i[dqt]*");
    /** The word may also be the value of an option, or follow {@code exec} as a name. */
    private static final Pattern KUBECTL_DEBUG = Pattern.compile("(?!.* exec ).*kubectl( .*)? debug .*");
    private static final List<String> NODES = IntStream.rangeClosed(1, Scenario.NODES_MAX).mapToObj(i -> "n" + i).toList();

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
                throw new IllegalArgumentException("cannot have {" + name + "}: Minos fills no names into the prefix of a host");
            });
            address.filter(text -> !IPV4.matcher(text).matches()).ifPresent(text -> {
                throw new IllegalArgumentException(ADDRESS + " must look like 10.0.0.1, not \"" + text + "\"");
            });
            if (!directory.startsWith("/")) {
                throw new IllegalArgumentException(DIRECTORY + " must begin with a slash, not \"" + directory + "\"");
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
            return IntStream.range(from, words.size()).filter(i -> wanted.matcher(words.get(i)).matches())
                    .findFirst().orElse(-1);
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
        return read(ScenarioFile.fields(option, FIELD + ": " + text, List.of(FIELD)));
    }

    /** @param fields one of them is {@link #FIELD} */
    static Hosts read(Fields fields) {
        if (fields.isText(FIELD)) {
            if (!fields.text(FIELD).equals(NAMESPACES)) {
                throw fields.complaint(fields.pathOf(FIELD), "must be " + NAMESPACES + ", or a command prefix for each node such as {n1: ssh a, n2: ssh b}, not \"" + fields.text(FIELD) + "\"");
            }
            return new Hosts(List.of());
        }
        Fields hosts = fields.mapping(FIELD, NODES);
        List<Place> places = new ArrayList<>();
        NODES.stream().takeWhile(hosts::has).forEach(node -> places.add(place(hosts, node)));
        NODES.stream().skip(places.size()).filter(hosts::has).findFirst().ifPresent(node -> {
            throw hosts.complaint(hosts.pathOf(NODES.get(places.size())), "is missing, and there is " + node);
        });
        if (places.isEmpty()) {
            throw fields.complaint(fields.pathOf(FIELD), "must name a host for n1");
        }
        return new Hosts(places);
    }

    private static Place place(Fields hosts, String node) {
        if (hosts.isText(node)) {
            return hosts.made(fields -> new Place(fields.text(node), Optional.empty(), TEMPORARY));
        }
        return hosts.mapping(node, List.of(RUN, ADDRESS, DIRECTORY)).made(host -> new Place(host.text(RUN), host.optionalText(ADDRESS), host.text(DIRECTORY, TEMPORARY)));
    }

    /** What a scenario file has. */
    Object written() {
        if (areNamespaces()) {
            return NAMESPACES;
        }
        Map<String, Object> written = new LinkedHashMap<>();
        for (Place place : places) {
            Map<String, Object> host = new LinkedHashMap<>(Map.of(RUN, place.run()));
            place.address().ifPresent(address -> host.put(ADDRESS, address));
            host.put(DIRECTORY, place.directory());
            written.put(NODES.get(written.size()), host.equals(Map.of(RUN, place.run(), DIRECTORY, TEMPORARY)) ? place.run() : host);
        }
        return written;
    }
}
