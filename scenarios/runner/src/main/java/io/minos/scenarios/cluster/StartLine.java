package io.minos.scenarios.cluster;

import io.minos.format.output.Secrets;
import io.minos.reports.text.NextCommands;
import io.minos.scenarios.store.NodePlace;
import io.minos.scenarios.store.StoreProgram;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;
import java.util.stream.Collectors;

/** The command line that starts a node, with what faults and operators change between two starts of it. Thread-safe. */
final class StartLine {
    private final Supplier<NodePlace> place;
    private final Map<String, String> flags;
    private StoreProgram program;
    private boolean joins;
    private List<String> lastCommand = List.of();

    /** @param flags the scenario's */
    StartLine(NodePlace place, StoreProgram program, Map<String, String> flags) {
        this(() -> place, program, flags);
    }

    /** @param place is asked at each start, since a node may move */
    StartLine(Supplier<NodePlace> place, StoreProgram program, Map<String, String> flags) {
        this.place = place;
        this.program = program;
        this.flags = Map.copyOf(flags);
        flags.forEach(Secrets::learn);
    }

    synchronized StoreProgram program() {
        return program;
    }

    /**
     * From the next start on it runs this one, such as a newer version.
     *
     * @return what it ran before
     */
    synchronized StoreProgram runs(StoreProgram other) {
        StoreProgram before = program;
        program = other;
        return before;
    }

    /** It starts next as a new member of a cluster that runs, and no longer as one of those that form it. */
    synchronized void joins() {
        joins = true;
    }

    /** It is a member, and no longer new. Should it lose its data it starts as it did first, which members that have made promises must refuse. */
    synchronized void joined() {
        joins = false;
    }

    synchronized boolean isJoining() {
        return joins;
    }

    /** Returns the variables with passwords. The words lack them, since every user can read a command line. */
    synchronized Map<String, String> secrets() {
        Map<String, String> secrets = new HashMap<>(program.environment(place.get(), allFlags()));
        secrets.entrySet().removeIf(variable -> !isSecret(variable.getKey() + "=" + variable.getValue()));
        return secrets;
    }

    /** A shell on another host must be able to read the value as one line, and to export the name. */
    private static boolean isSecret(String variable) {
        return variable.matches("[A-Za-z_]\\w*=.*") && !Secrets.masked(variable).equals(variable);
    }

    private Map<String, String> allFlags() {
        Map<String, String> all = new HashMap<>(program.flagsWhenJudged());
        all.putAll(flags);
        return all;
    }

    synchronized List<String> words() {
        Map<String, String> all = allFlags();
        List<String> words = new ArrayList<>();
        NodePlace now = place.get();
        Map<String, String> variables = new LinkedHashMap<>(program.environment(now, all));
        variables.forEach(Secrets::learn);
        variables.keySet().removeAll(secrets().keySet());
        if (!variables.isEmpty()) {
            words.add("env");
            variables.forEach((name, value) -> words.add(name + "=" + value));
        }
        lastCommand = joins ? program.commandToJoin(now, all) : program.command(now, all);
        Secrets.learn(lastCommand.stream().filter(word -> !word.contains("\n")).toList()); // The others are scripts.
        words.addAll(lastCommand);
        return words;
    }

    /** Returns the store's last command; empty if it is a shell script, which tells a reader little. */
    synchronized String described() {
        return lastCommand.indexOf("-c") == 1
                ? ""
                : lastCommand.stream().map(NextCommands::quoted).collect(Collectors.joining(" "));
    }
}
