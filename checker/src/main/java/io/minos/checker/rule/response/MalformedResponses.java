package io.minos.checker.rule.response;

import io.minos.checker.check.Check;
import io.minos.checker.history.Datum;
import io.minos.checker.history.HarnessFailure;
import io.minos.checker.history.Quantity;
import io.minos.checker.history.imported.Accesses;
import io.minos.checker.history.imported.Format;
import io.minos.checker.history.imported.Recorded;
import io.minos.checker.history.imported.Recording;
import io.minos.checker.model.ImpossibleResponse;
import io.minos.checker.verdict.Anomaly;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.regex.Pattern;
import java.util.stream.IntStream;

/**
 * Finds the responses that are wrong in any state of the store, such as those that do not repeat their request. A shape
 * that the model cannot read is the store's violation only if Minos recorded it. In another tool's history it may be
 * that client's way of recording, so the file is refused, as it is for a request that the model cannot read.
 *
 * @param checkOfTheRest judges the history in which those operations are indeterminate
 */
public record MalformedResponses(List<Anomaly> anomalies, Check checkOfTheRest) {
    private static final Set<String> REPEAT_THEIR_VALUE = Set.of("write", "cas", "add", "broadcast", "enqueue");
    private static final Set<String> INSERTS = Set.of("add", "enqueue");
    private static final Set<String> CHANGES =
            Set.of("write", "put", "append", "cas", "enqueue", "transfer", "acquire", "release");
    private static final Pattern DENIAL = Pattern.compile("(?i)false|fail(ed|ure)?");
    private static final Pattern STATUS = Pattern.compile("(ok|success|succeeded|applied|swapped|status|result)\\??");
    private static final Pattern NUMBER = Pattern.compile("-?\\d+");

    /** @throws HarnessFailure what {@code model} throws about the first request that it cannot read */
    public static MalformedResponses in(Recording recording, Function<Recording, Check> model) {
        if (isImported(recording)) recording.each(MalformedResponses::requireKnownCompletion);
        try {
            return without(recording, model, MalformedResponses::mismatch);
        } catch (HarnessFailure someOperationIsUnreadable) {
            return without(
                    recording,
                    model,
                    operation -> mismatch(operation).or(() -> unreadable(operation, recording, model)));
        }
    }

    /** The operations of Minos's own Maelstrom runs have no lines. */
    private static boolean isImported(Recording recording) {
        return recording.format() != Format.MINOS
                && recording.operations().stream().limit(1).anyMatch(first -> first.line() > 0 || first.index() < 0);
    }

    /** A client may record a status, a new sum or a position in place of its request, or nothing at all. */
    private static Recorded requireKnownCompletion(Recorded operation) {
        if (!operation.ok()) return operation;
        Datum response = operation.answered();
        if (deniesSuccess(operation)) {
            throw new IllegalArgumentException(operation.f() + " is ok, but completes with " + response
                    + "; record an operation that had no effect as fail");
        }
        List<List<Datum>> micros = response instanceof Datum.Items ? List.of() : Accesses.micros(operation.asked());
        boolean unknown = response.equals(Datum.NIL)
                ? micros.stream().anyMatch(micro -> Accesses.isMicroRead(micro) && micro.size() == 3)
                : !micros.isEmpty() || (INSERTS.contains(operation.f()) && differ(operation.asked(), response));
        if (unknown) {
            throw new IllegalArgumentException(operation.f() + " " + operation.asked() + " completes with " + response
                    + ", and not with its request");
        }
        return operation;
    }

    private static boolean deniesSuccess(Recorded operation) {
        if (!CHANGES.contains(operation.f())) return false;
        Datum response = operation.answered();
        boolean isLock = operation.f().equals("acquire") || operation.f().equals("release");
        if (!isLock && response.equals(operation.argument())) return false;
        if (response instanceof Datum.Fields map) {
            return map.fields().entrySet().stream()
                    .anyMatch(field -> STATUS.matcher(field.getKey()).matches() && isDenial(field.getValue()));
        }
        return isDenial(response) || (operation.f().equals("cas") && response.equals(Datum.of("0")));
    }

    private static boolean isDenial(Datum value) {
        return value instanceof Datum.Scalar word && DENIAL.matcher(word.text()).matches();
    }

    private static MalformedResponses without(
            Recording recording, Function<Recording, Check> model, Function<Recorded, Optional<String>> defect) {
        List<Anomaly> anomalies = new ArrayList<>();
        List<Recorded> rest = new ArrayList<>();
        for (Recorded operation : recording.operations()) {
            Optional<String> why = defect.apply(operation);
            why.ifPresent(reason -> anomalies.add(new Anomaly(
                    "malformed-response",
                    "The response to #" + operation.index() + " is malformed: " + reason + ".",
                    operation.key(),
                    List.of(operation.index()),
                    List.of())));
            rest.add(why.isPresent() ? operation.indeterminate() : operation);
        }
        return new MalformedResponses(anomalies, model.apply(recording.with(rest)));
    }

    /** The response is at fault if the model can read the operation without it. */
    private static Optional<String> unreadable(
            Recorded operation, Recording recording, Function<Recording, Check> model) {
        Optional<HarnessFailure> failure = failure(operation, recording, model);
        if (failure.isEmpty()) return Optional.empty();
        Throwable cause = failure.get().getCause();
        boolean notRecorded = operation.answered().equals(Datum.NIL) && operation.asked() instanceof Datum.Fields;
        if (!operation.ok() || notRecorded || cause == null) throw failure.get();
        Optional<HarnessFailure> ofRequest = failure(operation.indeterminate(), recording, model);
        if (ofRequest.isPresent()) throw ofRequest.get();
        boolean knownShape = !isImported(recording) || cause.getCause() instanceof ImpossibleResponse;
        if (!knownShape) throw failure.get();
        return Optional.of(cause.getMessage());
    }

    private static Optional<HarnessFailure> failure(
            Recorded operation, Recording recording, Function<Recording, Check> model) {
        try {
            Objects.requireNonNull(model.apply(recording.with(List.of(operation))));
            return Optional.empty();
        } catch (HarnessFailure e) {
            return Optional.of(e);
        }
    }

    /** Returns how the response differs from its request, where a response repeats the request. */
    private static Optional<String> mismatch(Recorded operation) {
        if (operation.malformed() != null) return Optional.of(operation.malformed());
        Datum request = operation.asked();
        Datum response = operation.answered();
        if (!operation.ok() || response.equals(Datum.NIL)) return Optional.empty();
        List<List<Datum>> micros = Accesses.micros(request);
        if (!micros.isEmpty()) return mismatch(micros, response);
        boolean differs = REPEAT_THEIR_VALUE.contains(operation.f()) && differ(request, response);
        return differs ? Optional.of("it has " + response + " where the request has " + request) : Optional.empty();
    }

    /** Some clients record a word such as {@code OK} in place of the value, so only like is compared with like. */
    private static boolean differ(Datum request, Datum response) {
        if (request instanceof Datum.Items asked && response instanceof Datum.Items answered) {
            return asked.items().size() != answered.items().size()
                    || IntStream.range(0, asked.items().size())
                            .anyMatch(i -> differ(
                                    asked.items().get(i), answered.items().get(i)));
        }
        return isNumber(request) && isNumber(response) && !request.equals(response);
    }

    private static boolean isNumber(Datum value) {
        return value instanceof Datum.Scalar scalar
                && NUMBER.matcher(scalar.text()).matches();
    }

    private static Optional<String> mismatch(List<List<Datum>> request, Datum response) {
        if (!(response instanceof Datum.Items parts)) {
            return Optional.of(response + " is not a list of micro-operations");
        }
        if (parts.items().size() != request.size()) {
            return Optional.of("it has " + Quantity.of(parts.items().size(), "micro-operation")
                    + " where the request has " + request.size());
        }
        return IntStream.range(0, request.size())
                .filter(i -> !repeats(request.get(i), parts.items().get(i)))
                .boxed()
                .findFirst()
                .map(i ->
                        "it has " + parts.items().get(i) + " where the request has " + new Datum.Items(request.get(i)));
    }

    /** A read fills in its value, a poll its messages and a send its offset; all else stays. */
    private static boolean repeats(List<Datum> request, Datum part) {
        if (!(part instanceof Datum.Items items) || items.items().isEmpty()) return false;
        List<Datum> response = items.items();
        if (!response.get(0).equals(request.get(0))) return false;
        if (request.get(0).equals(Datum.of("poll")) || request.size() != 3) return true;
        if (response.size() != 3 || !response.get(1).equals(request.get(1))) return false;
        if (!Accesses.isMicroWrite(request) || response.get(2).equals(request.get(2))) return true;
        return request.get(0).equals(Datum.of("send"))
                && response.get(2) instanceof Datum.Items placed
                && placed.items().size() == 2
                && placed.items().get(1).equals(request.get(2));
    }
}
