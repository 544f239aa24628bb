package io.minos.checker.judge.custom;

import io.minos.checker.check.Check;
import io.minos.checker.check.Guarantees;
import io.minos.checker.check.Ruling;
import io.minos.checker.history.ArgumentDraw;
import io.minos.checker.history.CustomAction;
import io.minos.checker.history.CustomJson;
import io.minos.checker.history.Event;
import io.minos.checker.history.F;
import io.minos.checker.history.HarnessFailure;
import io.minos.checker.history.History;
import io.minos.checker.history.Operation;
import io.minos.checker.history.Quantity;
import io.minos.checker.history.imported.Recording;
import io.minos.checker.history.imported.Refusals;
import io.minos.checker.history.index.EventIndex;
import io.minos.checker.history.index.RunHeader;
import io.minos.checker.linear.Budget;
import io.minos.checker.linear.Crew;
import io.minos.checker.linear.justintime.JustInTime;
import io.minos.checker.linear.zones.UniqueValues;
import io.minos.checker.measure.evidence.WorkloadAnswers;
import io.minos.checker.registry.CheckRegistry;
import io.minos.checker.registry.ModelDefinition;
import io.minos.checker.rule.invariant.NamedCheck;
import io.minos.checker.rule.response.RecordedCheck;
import io.minos.checker.verdict.Anomaly;
import io.minos.checker.verdict.CheckResult;
import io.minos.checker.verdict.Verdict;
import io.minos.checker.workload.HistoryChecker;
import io.minos.checker.workload.HistoryChecker.Entry;
import io.minos.checker.workload.NondeterministicModel;
import io.minos.checker.workload.PlannedWorkloads;
import io.minos.checker.workload.Specification;
import java.io.Closeable;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Collectors;

/** Judges operations by a user's {@link Specification}. */
public final class CustomCheck implements Check {
    /** A step of a model takes microseconds, and the start of a model's program a second or two. */
    private static final Duration STEP_MAX = Duration.ofSeconds(20);

    private final String name;
    private final Supplier<Specification> specifications;
    private final Function<History, List<Entry<CustomAction>>> operations;
    private final Duration timeMax;

    private CustomCheck(
            String name,
            Supplier<Specification> specifications,
            Function<History, List<Entry<CustomAction>>> operations,
            Duration timeMax) {
        this.name = name;
        this.specifications = specifications;
        this.operations = operations;
        this.timeMax = timeMax;
    }

    /** Returns the check of a workload of a run. One call of a checker may take {@code timeMax}. */
    static Check ofRun(String kind, Supplier<Specification> specifications, Duration timeMax) {
        return new CustomCheck(
                PlannedWorkloads.CHECK_PREFIX + kind, specifications, history -> entries(kind, history), timeMax);
    }

    /** Returns the check of another tool's history. */
    public static Check of(String name, Recording recording, Supplier<Specification> specifications, Duration timeMax) {
        return new CustomCheck(name, specifications, history -> JepsenTerms.entries(recording), timeMax);
    }

    private static List<Entry<CustomAction>> entries(String kind, History history) {
        long finalIndex = history.phaseIndex("final").orElse(Long.MAX_VALUE);
        List<Entry<CustomAction>> entries = new ArrayList<>();
        for (Operation one : history.operations(CustomAction.class)) {
            CustomAction action = (CustomAction) one.action();
            // Older runs sent all probes to this one key, and did not record all of them.
            if (action.workload().equals(kind)
                    && !action.key().equals(Anomaly.PROBE_PREFIX + kind)
                    && !ArgumentDraw.FAILED.equals(one.error())) {
                entries.add(new Entry<>(
                        one.index(),
                        one.completed(),
                        one.process(),
                        Objects.requireNonNullElse(one.node(), ""),
                        action.key(),
                        action,
                        one.outcome(),
                        CustomJson.of(action.result()),
                        one.index() > finalIndex));
            }
        }
        // A probe without a response shows nothing, and its object gets no final operations.
        Set<String> answered =
                entries.stream().filter(Entry::ok).map(Entry::key).collect(Collectors.toSet());
        entries.removeIf(entry -> isProbe(entry) && !answered.contains(entry.key()));
        return entries;
    }

    private static boolean isProbe(Entry<CustomAction> entry) {
        return entry.key().startsWith(Anomaly.PROBE_PREFIX);
    }

    @Override
    public String name() {
        return name;
    }

    @Override
    public CheckResult check(History history, Budget budget) {
        Specification specification = specifications.get();
        try (Closeable program = specification instanceof Closeable closeable ? closeable : null) {
            List<Entry<CustomAction>> entries = operations.apply(history);
            CheckResult result = check(specification, entries, history, budget);
            return result.verdict() == Verdict.VALID ? qualified(result, entries, history) : result;
        } catch (UserCode.Defect | HarnessFailure defect) {
            return new CheckResult(
                    name, "", Verdict.UNKNOWN, String.valueOf(defect.getMessage()), List.of(), 0, Map.of(), 0);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** A generator may end early, and a workload may have no final operations. */
    private CheckResult qualified(CheckResult pass, List<Entry<CustomAction>> entries, History history) {
        if (history.phaseIndex("final").isEmpty()) return pass;
        List<Entry<CustomAction>> writes = entries.stream()
                .filter(entry -> entry.ok()
                        && !entry.isFinal()
                        && !isProbe(entry)
                        && !entry.request().readOnly())
                .toList();
        long lastFault = history.notes(F.FAULT_INJECT).stream()
                .mapToLong(Event::index)
                .max()
                .orElse(-1);
        long healed = EventIndex.of(history).allHealedNanos();
        Set<String> showingState = entries.stream()
                .map(Entry::request)
                .filter(request -> request.effects().reads())
                .map(CustomAction::name)
                .collect(Collectors.toSet());
        Set<String> keysRead = entries.stream()
                .filter(entry ->
                        entry.isFinal() && showingState.contains(entry.request().name()))
                .map(Entry::key)
                .collect(Collectors.toSet());
        boolean readBack = !keysRead.isEmpty();
        List<String> unread = writes.stream()
                .map(Entry::key)
                .distinct()
                .filter(key -> !keysRead.contains(key))
                .toList();
        var ruling = new Ruling(name, pass.promise(), history);
        // Runs without the phase "resumed" have sent their last request before the heal.
        boolean resumed = history.phaseIndex("resumed").isPresent();
        if (lastFault >= 0
                && !RunHeader.isCrashState(history)
                && writes.stream()
                        .noneMatch(write -> resumed
                                ? history.operation(write.index()).orElseThrow().invokedNanos() >= healed
                                : write.completed() > lastFault)) {
            ruling.doubt("no write of the workload succeeded after the last fault; if its generator had ended, put its"
                    + " limit inside independent");
        } else if (!readBack && unread.size() > 1) {
            ruling.doubt("nothing was read back after the load, so a lost object would not show; give the workload"
                    + " reads, or finals whose results depend on the state");
        } else if (readBack && !unread.isEmpty() && WorkloadAnswers.areAwaited(history.run())) {
            ruling.doubt("nothing was read back of " + Quantity.of(unread.size(), "object") + ", such as "
                    + unread.get(0) + ", so a loss would not show; let the finals read every key that they are given");
        } else {
            pass.facts().forEach(ruling::fact);
        }
        return ruling.result(pass.reason() + (readBack ? "" : "; nothing was read back after the load"));
    }

    @SuppressWarnings("unchecked") // RequestTypes gives each of them the type of request that it declares.
    private CheckResult check(
            Specification specification, List<Entry<CustomAction>> entries, History history, Budget budget) {
        Optional<String> unfinished = whyUnfinished(entries, history);
        if (specification instanceof Specification.BuiltIn builtIn) {
            return byBuiltIn(builtIn.model(), entries, unfinished, history, budget);
        } else if (specification instanceof HistoryChecker<?> checker) {
            var ruling = new Ruling(name, "The workload's checker finds no violation.", history);
            var code = new UserCode("the checker", timeMax);
            // A checker would take what the final operations have not read for lost.
            unfinished.ifPresent(reason -> ruling.doubt(reason + ", so the checker was not run"));
            return unfinished.isPresent()
                    ? ruling.result("")
                    : code.supervise(() -> new CheckerRun((HistoryChecker<Object>) checker, code)
                            .check(entries, history, ruling, budget));
        }
        var ruling = new Ruling(
                name,
                "Every operation takes effect atomically between its invocation and its response,"
                        + " as the workload's model describes it.",
                history);
        var code = new UserCode("the model", Collections.min(List.of(timeMax, STEP_MAX)));
        unfinished.ifPresent(ruling::doubt);
        return code.supervise(() -> new ModelSearch((NondeterministicModel<Object, Object>) specification, code)
                .check(entries, history, ruling, budget));
    }

    private CheckResult byBuiltIn(
            String model,
            List<Entry<CustomAction>> entries,
            Optional<String> unfinished,
            History history,
            Budget budget) {
        ModelDefinition definition = CheckRegistry.model(model)
                .orElseThrow(() -> new UserCode.Defect("there is no built-in model " + model));
        var settings = new ModelDefinition.Settings(
                List.of(Guarantees.of(history).isolation()),
                NamedCheck.Terms.NONE,
                Refusals.of(JepsenTerms.REFUSABLE),
                new UniqueValues(JustInTime.both()),
                Optional.empty(),
                Crew.ALONE);
        Recording recorded = JepsenTerms.recording(entries, definition, history);
        CheckResult result = new RecordedCheck(
                        recorded, false, recording -> definition.factory().apply(recording, settings))
                .check(history, budget);
        var ruling = new Ruling(name, result.promise(), history);
        if (result.verdict() == Verdict.INVALID
                && (Guarantees.of(history).allowsExcuses() || model.equals(UnwrittenResults.FIFO))) {
            UnwrittenResults.ofBuiltIn(definition.name(), recorded, history, ruling);
        }
        // The invariants take the last reads of any history for final ones.
        if (unfinished.isEmpty()
                || definition.method() != ModelDefinition.Method.INVARIANT
                || (history.phaseIndex("done").isPresent()
                        && (history.phaseIndex("final").isPresent()
                                || history.notes(F.FAIL_FAST).isEmpty()))) {
            ruling.include(result);
        }
        unfinished.ifPresent(ruling::doubt);
        result.facts().forEach(ruling::fact);
        if (result.verdict() == Verdict.UNKNOWN) ruling.doubt(result.reason());
        return ruling.result(result.reason());
    }

    /** The final operations on a node end with a success, unless the run has given the node up. */
    private static Optional<String> whyUnfinished(List<Entry<CustomAction>> entries, History history) {
        if (history.phaseIndex("load").isEmpty()) return Optional.empty();
        if (history.phaseIndex("done").isEmpty() || history.phaseIndex("final").isEmpty()) {
            return Optional.of("the run ended before its final operations");
        }
        Map<String, Operation> last = new TreeMap<>();
        long finalIndex = history.phaseIndex("final").getAsLong();
        Set<String> keys = entries.stream().map(Entry::key).collect(Collectors.toSet());
        history.operations(CustomAction.class).stream()
                .filter(one ->
                        one.index() > finalIndex && keys.contains(one.action().firstKey()))
                .forEach(one -> last.put(String.valueOf(one.node()), one));
        return last.values().stream()
                .filter(one -> !one.ok())
                .findFirst()
                .map(one -> one.node() + " did not answer the final " + one.says() + " (" + one.errorInWords() + ")");
    }
}
