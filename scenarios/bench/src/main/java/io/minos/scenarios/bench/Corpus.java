package io.minos.scenarios.bench;

import io.minos.checker.linear.Groups.Group;
import io.minos.checker.model.AppendRegister;
import io.minos.checker.model.named.PorcupineFiles;
import io.minos.checker.verdict.Verdict;
import io.minos.scenarios.os.FileTrees;
import io.minos.scenarios.scenario.ScenarioException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * Recorded histories with known verdicts.
 *
 * @param verdicts by the name of the history
 */
record Corpus(String name, List<HistoryText> histories, Map<String, Verdict> verdicts) {
    Verdict verdict(HistoryText history) {
        return verdicts.getOrDefault(history.name(), Verdict.UNKNOWN);
    }

    int operations() {
        return histories.stream().mapToInt(history -> history.groups().stream().mapToInt(group -> group.spans().size()).sum()).sum();
    }

    /** @throws ScenarioException if the directory holds no recorded history */
    static List<Corpus> in(Path logs) throws IOException {
        List<Corpus> all = List.of(jepsen(logs), jepsen(logs.resolve("jepsen")), jepsen(logs.resolve("jepsen-etcd")), kv(logs.resolve("kv")));
        List<Corpus> found = all.stream().filter(corpus -> !corpus.histories().isEmpty()).toList();
        if (found.isEmpty()) throw new ScenarioException("--logs " + logs + " has no recorded histories: *.log, jepsen/*.log, jepsen-etcd/*.log or kv/*.txt");
        return found;
    }

    /** {@code *.log}, their verdicts in {@code verdicts.tsv} if there is one. */
    private static Corpus jepsen(Path directory) throws IOException {
        Map<String, Verdict> verdicts = new LinkedHashMap<>();
        Path table = directory.resolve("verdicts.tsv");
        for (String line : Files.isRegularFile(table) ? Files.readAllLines(table) : List.<String>of()) {
            String[] row = line.split("\t");
            if (row.length == 2) verdicts.put(row[0], row[1].equals("valid") ? Verdict.VALID : Verdict.INVALID);
        }
        var histories = new ArrayList<HistoryText>();
        for (Path file : files(directory, ".log")) {
            histories.add(new HistoryText(file.getFileName().toString(), "register", List.of(new Group<>(PorcupineFiles.registerLog(Files.readAllLines(file)), PorcupineFiles.REGISTER))));
        }
        return new Corpus(directory.getFileName() + " (" + histories.size() + ")", histories, verdicts);
    }

    /** {@code *.txt}, their verdicts in their names. */
    private static Corpus kv(Path directory) throws IOException {
        Map<String, Verdict> verdicts = new LinkedHashMap<>();
        var histories = new ArrayList<HistoryText>();
        for (Path file : files(directory, ".txt")) {
            String name = file.getFileName().toString();
            verdicts.put(name, name.endsWith("-ok.txt") ? Verdict.VALID : name.endsWith("-bad.txt") ? Verdict.INVALID : Verdict.UNKNOWN);
            histories.add(new HistoryText(name, "text", PorcupineFiles.keyValues(Files.readAllLines(file)).entrySet().stream()
                    .map(key -> new Group<>(key.getValue(), new AppendRegister(key.getKey()))).toList()));
        }
        return new Corpus("kv (" + histories.size() + ")", histories, verdicts);
    }

    private static List<Path> files(Path directory, String ending) throws IOException {
        return FileTrees.entries(directory).stream().filter(file -> file.toString().endsWith(ending)).toList();
    }
}
