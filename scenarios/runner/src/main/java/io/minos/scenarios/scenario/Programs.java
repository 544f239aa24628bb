package io.minos.scenarios.scenario;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;

/**
 * A store of any kind, as commands that a scenario's cluster has in place of a target.
 *
 * @param name the scenario's
 * @param directory where the commands are run: the scenario file's
 * @param start starts a node
 * @param adapter asks one node for one client, as it is told by Maelstrom's protocol
 * @param ready succeeds when a node can be asked; empty: it can be when it listens
 * @param leader prints which node leads; empty: nobody says
 * @param speaks the workloads of Maelstrom that the adapter answers, of {@link #SPEECHES}
 */
public record Programs(String name, Path directory, Template start, Template adapter, Optional<Template> ready, Optional<Template> leader, Set<String> speaks) {
    public static final String LIN_KV = "lin-kv";
    public static final String TXN_RW_REGISTER = "txn-rw-register";
    public static final String G_SET = "g-set";
    static final List<String> SPEECHES = List.of(LIN_KV, TXN_RW_REGISTER, G_SET);

    /** The store that is described in a scenario file, as a target: this and the file. */
    static final String TARGET = "program:";
    static final List<String> FIELDS = List.of("start", "adapter", "ready", "leader", "speaks");

    private static final List<String> TOLD_ADAPTERS = List.of("name", "id", "host", "port");
    private static final List<String> TOLD_QUESTIONS = List.of("name", "id", "host", "port", "peer-port", "peers", "cluster");
    private static final List<String> TOLD_NODES = List.of("name", "id", "host", "port", "peer-port", "peers", "cluster", "data");

    public Programs {
        speaks = Set.copyOf(speaks);
    }

    static boolean areIn(Fields cluster) {
        return FIELDS.stream().anyMatch(cluster::has);
    }

    /** @param cluster the fields of a scenario's cluster */
    static Programs read(String name, Path file, Fields cluster) {
        for (String other : List.of("target", "flags")) {
            if (cluster.has(other)) {
                throw cluster.complaint(cluster.pathOf(other), "is not for a store that is described by start, which has its flags");
            }
        }
        Path directory = file.toAbsolutePath().normalize().getParent();
        return new Programs(name, directory, required(cluster, "start", TOLD_NODES), required(cluster, "adapter", TOLD_ADAPTERS),
                template(cluster, "ready", TOLD_QUESTIONS), template(cluster, "leader", TOLD_QUESTIONS), speeches(cluster));
    }

    private static Template required(Fields cluster, String field, List<String> names) {
        return template(cluster, field, names).orElseThrow(() -> cluster.complaint(cluster.pathOf(field), "is missing"));
    }

    private static Optional<Template> template(Fields cluster, String field, List<String> names) {
        try {
            return cluster.optionalText(field).map(text -> Template.parse(text, names));
        } catch (IllegalArgumentException e) {
            throw cluster.complaint(cluster.pathOf(field), e.getMessage());
        }
    }

    private static Set<String> speeches(Fields cluster) {
        Set<String> speaks = new TreeSet<>(cluster.list("speaks", element -> {
            if (!SPEECHES.contains(element.text())) {
                throw element.complaint("cannot be \"" + element.text() + "\"; allowed are " + String.join(", ", SPEECHES) + Spelling.hint(element.text(), SPEECHES));
            }
            return element.text();
        }));
        if (!cluster.has("speaks")) {
            return Set.of(LIN_KV);
        } else if (!speaks.contains(LIN_KV) && !speaks.contains(TXN_RW_REGISTER)) {
            throw cluster.complaint(cluster.pathOf("speaks"), "must have " + LIN_KV + " or " + TXN_RW_REGISTER + ", since Minos reads and writes keys to see whether a node serves");
        }
        return speaks;
    }

    /** The command, as it is run in the right directory. */
    public List<String> command(Template template, Map<String, String> values) {
        return run("", template, values);
    }

    /** The same, which first says on its standard error what is run: a log begins with it, also that of a program that says nothing. */
    public List<String> loggedCommand(Template template, Map<String, String> values) {
        return run("echo \"+ $*\" >&2; ", template, values);
    }

    private List<String> run(String first, Template template, Map<String, String> values) {
        List<String> words = new ArrayList<>(List.of("sh", "-c", first + "cd \"$0\" && exec \"$@\"", directory.toString()));
        words.addAll(template.filled(values));
        return words;
    }
}
