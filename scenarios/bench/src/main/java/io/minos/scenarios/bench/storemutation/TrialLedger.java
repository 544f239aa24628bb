package io.minos.scenarios.bench.storemutation;

import io.minos.scenarios.scenario.ScenarioException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The results so far, one on each line of a file. A later result replaces an earlier one of the same name. */
final class TrialLedger {
    enum Fate {
        INVALID,
        VALID,
        UNKNOWN,
        /** No stage executes the mutant's line, or has a value that its narrowed type cannot hold. */
        UNREACHED,
        DOES_NOT_START,
        /** Minos refused the run, failed or hung. */
        NO_VERDICT
    }

    record Result(Fate fate, String detail) {}

    private final Path file;
    private final Map<String, Result> results = new HashMap<>();

    TrialLedger(Path file) throws IOException {
        this.file = file;
        for (String line : Files.exists(file) ? Files.readAllLines(file) : List.<String>of()) {
            String[] fields = line.split("\t", 3);
            Fate fate = Stream.of(Fate.values())
                    .filter(one -> fields.length == 3 && one.name().equals(fields[1]))
                    .findFirst()
                    .orElseThrow(
                            () -> new ScenarioException(file + " has the damaged line \"" + line + "\": delete it"));
            results.put(fields[0], new Result(fate, fields[2]));
        }
    }

    Optional<Result> get(String name) {
        return Optional.ofNullable(results.get(name));
    }

    void put(String name, Result result) throws IOException {
        Files.writeString(
                file,
                name + "\t" + result.fate + "\t" + result.detail.replaceAll("\\s+", " ") + "\n",
                StandardOpenOption.CREATE,
                StandardOpenOption.APPEND);
        results.put(name, result);
    }

    /** Counts the results of these names by their fate. */
    String tally(List<String> names) {
        return names.stream()
                .flatMap(name -> get(name).stream())
                .collect(Collectors.groupingBy(Result::fate, TreeMap::new, Collectors.counting()))
                .entrySet()
                .stream()
                .map(fate -> fate.getValue() + " " + fate.getKey())
                .collect(Collectors.joining(", "));
    }
}
