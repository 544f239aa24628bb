package io.minos.scenarios.scenario.workload;

import io.minos.checker.history.ArgumentDraw;
import io.minos.checker.history.CustomAction;
import io.minos.checker.registry.CheckRegistry;
import io.minos.checker.verdict.Anomaly;
import io.minos.checker.workload.CustomWorkload;
import io.minos.checker.workload.Generators;
import io.minos.checker.workload.Meaning;
import io.minos.checker.workload.OperationGenerator;
import io.minos.checker.workload.Specification;
import io.minos.checker.workload.WorkloadBounds;
import io.minos.checker.workload.WorkloadDefinition;
import io.minos.checker.workload.WorkloadRegistry;
import io.minos.scenarios.store.Executables;
import java.nio.file.Path;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * A workload that a scenario file defines. Minos chooses each operation and its key, and the adapter draws its
 * arguments. It has no constructor without arguments, so that no history can make Minos create one and run its program.
 */
public record AdapterWorkload(
        String kind,
        int share,

        @Meaning("These operations may change an object. A name that is listed twice is drawn twice as often.")
        List<String> writes,

        @Meaning("These operations change nothing.") List<String> reads,

        @Meaning("After the load, each key gets these operations on each node. Without them, it gets the `reads`.")
        List<String> finals,

        @Meaning("These operations are repeated after the `finals`, until they return `null` or `[]`.")
        List<String> drain,

        @Meaning("This [built-in model](models.md), or this command, says which results are correct. It excludes"
                + " `checker`.")
        List<String> model,

        @Meaning("This command reads the whole history and prints its violations. It excludes `model`.")
        List<String> checker,

        @Meaning(
                min = 0,
                max = 1_000,
                value = "This many keys are in use at a time. 0 means that the store is a" + " single object.")
        int keys,

        @Meaning("Each key is replaced after this many operations.")
        int operationsPerKey,

        @Meaning("The model or the checker runs in this directory, which is relative to the scenario's file.")
        Path directory)
        implements CustomWorkload {
    /** A workload of a file with one of these fields defines its kind. */
    public static final List<String> DEFINING_FIELDS = List.of("writes", "reads", "model", "checker");

    private static final Pattern NAME = Pattern.compile("[A-Za-z][\\w-]{0,59}");

    public AdapterWorkload {
        writes = List.copyOf(writes);
        reads = List.copyOf(reads);
        finals = List.copyOf(finals);
        drain = List.copyOf(drain);
        model = List.copyOf(model);
        checker = List.copyOf(checker);
        WorkloadBounds.within("keys", keys, 0, 1_000);
        WorkloadBounds.positive("operationsPerKey", operationsPerKey);
    }

    /** Returns the values that a file need not state. */
    public static AdapterWorkload defaults() {
        return new AdapterWorkload(
                "", 2, List.of(), List.of(), List.of(), List.of(), List.of(), List.of(), 5, 60, Path.of(""));
    }

    /** Returns a workload that only judges the recorded operations of its kind. */
    public static AdapterWorkload judging(String kind, List<String> model) {
        return new AdapterWorkload(
                kind,
                2,
                List.of(),
                List.of(),
                List.of(),
                List.of(),
                model,
                List.of(),
                5,
                60,
                Path.of("").toAbsolutePath());
    }

    /** Returns what is wrong with the workload, as a predicate. */
    public Optional<String> flaw() {
        Optional<String> badName = Stream.of(List.of(kind), writes, reads, finals, drain)
                .flatMap(List::stream)
                .filter(name -> !NAME.matcher(name).matches()
                        || List.of("init", "error", ArgumentDraw.REQUEST).contains(name))
                .findFirst();
        if (badName.isPresent()) {
            return Optional.of("cannot have the name \"" + badName.get()
                    + "\": its kind and its operations are words of"
                    + " letters, digits, dashes and underscores, other than init, draw and error");
        } else if (prefix().equals(Anomaly.PROBE_PREFIX)
                || WorkloadRegistry.all().stream()
                        .anyMatch(other ->
                                other.kind().equals(kind) || other.prefix().equals(prefix()))) {
            return Optional.of(
                    "defines a workload, and Minos already uses the name " + kind + "; give it another kind");
        } else if (writes.isEmpty() || !Collections.disjoint(writes, reads)) {
            return Optional.of(
                    "must list the operations that may change something under writes, and only the others under reads");
        } else if (model.isEmpty() == checker.isEmpty()) {
            return Optional.of("must have either a model or a checker");
        }
        return isBuiltIn()
                ? unknownOperation()
                : model.isEmpty()
                        ? Executables.missing("checker", checker, directory)
                        : Executables.missing("model", model, directory)
                                .map(missing -> missing
                                        + (model.size() == 1
                                                ? "; 'minos check --models' lists the built-in models"
                                                : ""));
    }

    private Optional<String> unknownOperation() {
        List<String> known = CheckRegistry.model(model.get(0)).orElseThrow().operations().stream()
                .map(line -> line.split("[ ,]", 2)[0])
                .filter(NAME.asMatchPredicate())
                .toList();
        return Stream.of(writes, reads, finals, drain)
                .flatMap(List::stream)
                .filter(name -> !known.contains(name))
                .findFirst()
                .map(name -> "has the operation " + name + ", and the model " + model.get(0) + " has only "
                        + String.join(", ", known));
    }

    private boolean isBuiltIn() {
        return model.size() == 1 && CheckRegistry.model(model.get(0)).isPresent();
    }

    @Override
    public Specification specification() {
        return isBuiltIn()
                ? new Specification.BuiltIn(model.get(0))
                : model.isEmpty() ? new CheckerProgram(checker, directory) : new ModelProgram(model, directory);
    }

    @Override
    public OperationGenerator generator() {
        OperationGenerator mix = Generators.mix(Stream.concat(writes.stream(), reads.stream())
                .map(this::requests)
                .toArray(OperationGenerator[]::new));
        return keys == 0 ? mix : Generators.independent(keys, Generators.limit(operationsPerKey, mix));
    }

    @Override
    public Optional<OperationGenerator> finalGenerator() {
        if (finals.isEmpty() && drain.isEmpty()) return Optional.empty();
        Stream<OperationGenerator> once = (finals.isEmpty() ? reads.stream().distinct() : finals.stream())
                .map(name -> Generators.limit(1, requests(name)));
        Stream<OperationGenerator> draining = drain.stream()
                .map(name -> FinalOperations.drain(requests(name), keys == 0 ? Integer.MAX_VALUE : operationsPerKey));
        return Optional.of(Generators.phases(Stream.concat(once, draining).toArray(OperationGenerator[]::new)));
    }

    private OperationGenerator requests(String name) {
        return Generators.of(context -> new CustomAction(
                kind,
                name,
                context.key(),
                reads.contains(name),
                new ArgumentDraw(name, context.random().nextInt(Integer.MAX_VALUE), context.number()),
                null));
    }

    @Override
    public Draw huntDraw() {
        return new Draw(0, dice -> keys == 0 ? this : withKeys((int) dice.scaled(1, 30)));
    }

    @Override
    public WorkloadDefinition smaller() {
        return withKeys(Math.min(keys, 1));
    }

    private AdapterWorkload withKeys(int other) {
        return new AdapterWorkload(
                kind, share, writes, reads, finals, drain, model, checker, other, operationsPerKey, directory);
    }

    @Override
    public List<String> omittedAtDefault() {
        return List.of("reads", "finals", "drain", "model", "checker");
    }
}
