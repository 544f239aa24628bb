package io.minos.scenarios.run.hold;

import io.minos.checker.history.Action;
import io.minos.checker.history.Event;
import io.minos.checker.history.F;
import io.minos.checker.history.History;
import io.minos.checker.history.Operation;
import io.minos.checker.history.index.EventIndex;
import io.minos.checker.history.index.RecordedFault;
import io.minos.checker.verdict.Anomaly;
import io.minos.checker.verdict.CheckResult;
import io.minos.checker.verdict.Judgement;
import io.minos.checker.verdict.Verdict;
import io.minos.client.operation.Operation.FinalRead;
import io.minos.reports.finding.Baseline;
import io.minos.reports.finding.RunFindings;
import io.minos.reports.text.NextCommands;
import io.minos.scenarios.cluster.node.HeldNodes;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Tells a person what was violated, how to ask for it again, and where the held nodes are.
 *
 * @param history up to the hold
 * @param report empty if there is none yet
 */
public record HoldNotice(Judgement judgement, History history, HeldNodes nodes, Optional<Path> report) {
    /** @param enter the words before a command that has to reach the nodes; empty if it needs none */
    List<String> lines(Baseline baseline, String enter) {
        Optional<Anomaly> anomaly = anomaly(baseline);
        Optional<Operation> showing = anomaly.flatMap(this::showing);
        List<String> lines = new ArrayList<>();
        lines.add("HELD: " + anomaly.map(Anomaly::summary).orElse(judgement.reason()));
        lines.add("");
        showing.ifPresent(operation -> lines.add(row("request", operation.describe())));
        anomaly.flatMap(found -> command(found, showing))
                .ifPresent(command -> lines.add(
                        row("send", enter.isEmpty() ? command : enter + " sh -c " + NextCommands.quoted(command))));
        lines.add(row("faults", faults()));
        anomaly.map(this::cautions).orElse(List.of()).forEach(caution -> lines.add(row("caution", caution)));
        report.ifPresent(file ->
                lines.add(row("report", file.toAbsolutePath().normalize().toString())));
        if (!enter.isEmpty()) lines.add(row("network", "the addresses can be reached only after " + enter));
        lines.addAll(new NodeListing(nodes, enter).lines());
        return lines;
    }

    static String row(String name, String text) {
        return String.format(Locale.ROOT, "  %-8s %s", name, text);
    }

    /** Returns the reports' example of the first new finding, or another of its kind if only that one is undisturbed. */
    private Optional<Anomaly> anomaly(Baseline baseline) {
        List<Anomaly> all = judgement.checks().stream()
                .filter(check -> check.verdict() == Verdict.INVALID)
                .map(CheckResult::anomalies)
                .flatMap(List::stream)
                .toList();
        Optional<Anomaly> example = RunFindings.of(judgement).stream()
                .flatMap(finding -> baseline.unaccepted(finding).stream())
                .flatMap(symptom -> all.stream().filter(one -> one.summary().equals(symptom.summary())))
                .findFirst()
                .or(() -> all.stream().findFirst());
        return example.flatMap(first -> Stream.concat(Stream.of(first), all.stream())
                        .filter(one -> one.kind().equals(first.kind())
                                && showing(one).isPresent()
                                && cautions(one).isEmpty())
                        .findFirst())
                .or(() -> example);
    }

    /** Returns the operation whose response is impossible, or else the last one of the counterexample. */
    private Optional<Operation> showing(Anomaly anomaly) {
        Stream<Long> indices = anomaly.impossible() != null
                ? Stream.of(anomaly.impossible().operation())
                : anomaly.operations().stream();
        return indices.map(history::operation)
                .flatMap(Optional::stream)
                .filter(Operation::ok)
                .max(Comparator.comparing(Operation::completedNanos));
    }

    /** A write would change what the person wants to see, so its key is read in its place. */
    private Optional<String> command(Anomaly anomaly, Optional<Operation> showing) {
        Optional<String> node = showing.map(Operation::answeredBy)
                .or(() -> showing.map(Operation::node))
                .or(() -> anomaly.nodes().stream().findFirst())
                .filter(nodes.names()::contains);
        Optional<Action> action = showing.map(Operation::action);
        boolean isLocal = action.filter(one -> one instanceof Action.Range range && range.serializable())
                .isPresent();
        return node.flatMap(asked -> showing.filter(
                        one -> one.action().readOnly() && !one.f().equals(F.FINAL_READ))
                .flatMap(read -> nodes.shellCommand(asked, request(read)))
                .or(() -> Optional.ofNullable(anomaly.key())
                        .flatMap(key -> nodes.shellCommand(asked, new FinalRead(key, isLocal)))));
    }

    private static io.minos.client.operation.Operation request(Operation read) {
        return read.f().equals(F.MEMBERS) && read.action() instanceof Action.Range set
                ? new FinalRead(set.prefix(), set.serializable())
                : io.minos.client.operation.Operation.request(read.action());
    }

    private String faults() {
        String inForce = EventIndex.of(history).faults(RecordedFault.Stage.IN_FORCE).stream()
                .filter(fault -> !fault.targets().isEmpty())
                .map(fault -> fault.record().describe())
                .collect(Collectors.joining(", "));
        return inForce.isEmpty() ? "none is in force" : "still in force: " + inForce;
    }

    /** Minos checks the history only now and then, so it may have gone on for a moment after the violation. */
    private List<String> cautions(Anomaly anomaly) {
        return showing(anomaly).stream()
                .flatMap(showing -> Stream.concat(restarts(showing).stream(), overwrite(anomaly, showing).stream()))
                .toList();
    }

    private Optional<String> overwrite(Anomaly anomaly, Operation showing) {
        return Optional.ofNullable(anomaly.key())
                .filter(key -> history.operations().stream()
                        .anyMatch(later -> later.invokedNanos() > showing.completedNanos()
                                && later.didChange()
                                && later.effects().keys().contains(key)))
                .map(key -> key + " was written again after this response, so its value may differ now");
    }

    private Optional<String> restarts(Operation showing) {
        String restarted = history.notes(F.NODE_STATE).stream()
                .filter(event -> event.timeNanos() > showing.completedNanos())
                .map(Event::value)
                .filter(Objects::nonNull)
                .filter(state -> state.path("state").asText().equals("started"))
                .map(state -> state.path("node").asText())
                .distinct()
                .sorted()
                .collect(Collectors.joining(", "));
        return restarted.isEmpty()
                ? Optional.empty()
                : Optional.of(restarted + " restarted after this response, so the wrong state may be gone");
    }
}
