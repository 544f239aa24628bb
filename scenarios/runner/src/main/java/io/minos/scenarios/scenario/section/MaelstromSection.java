package io.minos.scenarios.scenario.section;

import io.minos.checker.txn.ConsistencyModel;
import io.minos.format.FileValue;
import io.minos.format.Key;
import io.minos.format.Mapping;
import io.minos.format.Section;
import io.minos.format.Types;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** What a scenario says under {@code cluster.maelstrom}. */
public record MaelstromSection(
        String command,
        String workload,
        Optional<String> topology,
        List<ConsistencyModel> consistency,
        double availability,
        Duration latency,
        double loss,
        double duplication,
        Duration recovery) {
    /** As long as Maelstrom waits. */
    public static final Duration USUAL_RECOVERY = Duration.ofSeconds(10);
    /** The classes behind these names lie in a higher layer. {@code ClusterPageTest} compares the names with them. */
    public static final List<String> WORKLOADS = List.of(
            "broadcast",
            "echo",
            "g-counter",
            "g-set",
            "kafka",
            "lin-kv",
            "pn-counter",
            "txn-list-append",
            "txn-rw-register",
            "unique-ids");

    public static final List<String> TOPOLOGIES = List.of("grid", "line", "tree2", "tree3", "tree4", "total");

    public static final Section<MaelstromSection> SECTION = new Section<>("maelstrom", MaelstromSection::read);
    public static final Key<String> COMMAND = SECTION.key(
                    "command",
                    Types.TEXT.described("command", Map.of()),
                    "This command starts one node, in the scenario's directory. It has no placeholders, because a node learns"
                            + " its name from `init`.")
            .required()
            .from(MaelstromSection::command);
    private static final Key<String> WORKLOAD = SECTION.key(
                    "workload",
                    Types.choice(WORKLOADS, name -> name),
                    "Clients run this workload of Maelstrom's in place of the scenario's `workloads`.")
            .required()
            .from(MaelstromSection::workload);
    private static final Key<String> TOPOLOGY = SECTION.key(
                    "topology",
                    Types.choice(TOPOLOGIES, name -> name),
                    "The workload `broadcast` tells each node its neighbours in this topology.")
            .orElse("grid")
            .fromOptional(MaelstromSection::topology)
            .always();
    private static final Key<List<ConsistencyModel>> MODELS = SECTION.key(
                    "consistencyModels",
                    Types.list(Types.TEXT.mapAt(
                                    MaelstromSection::models,
                                    models -> models.get(0).toString()))
                            .map(
                                    lists ->
                                            lists.stream().flatMap(List::stream).toList(),
                                    all -> all.stream().map(List::of).toList()),
                    "The transactions of a `txn-` workload must satisfy these consistency models, such as `read-committed`.")
            .orElse(List.of(), "`[strict-serializable]`")
            .from(MaelstromSection::consistency);
    private static final Key<Double> AVAILABILITY = SECTION.key(
                    "availability",
                    Types.number(0, 1).wanted("a fraction from 0 to 1"),
                    "At least this fraction of the requests must succeed.")
            .orElse(0.0)
            .from(MaelstromSection::availability)
            .always();
    private static final Key<Duration> LATENCY = SECTION.key(
                    "latency",
                    Types.DURATION,
                    "A message between nodes takes this long on average, and at most twice as long.")
            .orElse(Duration.ZERO)
            .from(MaelstromSection::latency)
            .always();
    private static final Key<Double> LOSS = SECTION.key(
                    "loss",
                    Types.number(0, 1).checkedLater(),
                    "This fraction of the messages between nodes is lost, even without a fault. It must be less than 1.")
            .orElse(0.0)
            .from(MaelstromSection::loss)
            .always();
    private static final Key<Double> DUPLICATION = SECTION.key(
                    "duplication",
                    Types.number(0, 1).checkedLater(),
                    "This fraction of the messages between nodes arrives twice, even without a fault.")
            .orElse(0.0)
            .from(MaelstromSection::duplication)
            .always();
    private static final Key<Duration> RECOVERY = SECTION.key(
                    "recovery",
                    Types.DURATION,
                    "After the load, the nodes have this long to converge before their final reads count.")
            .orElse(USUAL_RECOVERY)
            .from(MaelstromSection::recovery)
            .always();

    private static MaelstromSection read(Mapping fields) {
        String command = fields.get(COMMAND);
        String workload = fields.get(WORKLOAD);
        String otherWorkload = "does not apply to the workload " + workload;
        if (!workload.equals("broadcast")) fields.refuse(List.of(TOPOLOGY), otherWorkload);
        if (!workload.startsWith("txn-")) fields.refuse(List.of(MODELS), otherWorkload);
        return new MaelstromSection(
                command,
                workload,
                Optional.of(fields.get(TOPOLOGY)),
                fields.get(MODELS),
                fields.get(AVAILABILITY),
                fields.get(LATENCY),
                fields.get(LOSS),
                fields.get(DUPLICATION),
                fields.get(RECOVERY));
    }

    private static List<ConsistencyModel> models(String name, FileValue place) {
        try {
            return ConsistencyModel.allNamed(name);
        } catch (IllegalArgumentException e) {
            throw place.wrong("is wrong: " + e.getMessage());
        }
    }
}
