package io.minos.checker.judge.custom;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.minos.checker.history.CustomAction;
import io.minos.checker.history.CustomJson;
import io.minos.checker.history.Datum;
import io.minos.checker.history.Event;
import io.minos.checker.history.History;
import io.minos.checker.history.Operation;
import io.minos.checker.history.imported.Format;
import io.minos.checker.history.imported.Recorded;
import io.minos.checker.history.imported.Recording;
import io.minos.checker.history.index.EventIndex;
import io.minos.checker.registry.ModelDefinition;
import io.minos.checker.workload.HistoryChecker.Entry;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/** Translates between the operations of users' workloads and those that other tools and the built-in models have. */
public final class JepsenTerms {
    /** The field of a result that stands for an adapter's error 20, 21 or 22. */
    public static final String REFUSAL = "error";

    public static final Set<String> REFUSALS =
            Set.of("key-does-not-exist", "key-already-exists", "precondition-failed");
    /** The operations whose refusal says something about the state. Any other refusal only had no effect. */
    static final Set<String> REFUSABLE = Set.of("cas", "acquire", "release", "add", "remove", "dequeue");

    private static final Set<String> WITHOUT_RESULT = Set.of(
            "cas", "acquire", "release", "add", "remove", "enqueue", "write", "put", "append", "delete", "transfer");
    private static final JsonNodeFactory JSON = JsonNodeFactory.instance;

    private JepsenTerms() {}

    /** Returns the operations of another tool's history. The result of each is the value of its completion. */
    static List<Entry<CustomAction>> entries(Recording recording) {
        return recording.each(one -> {
            String key = Objects.requireNonNullElse(one.key(), "the object");
            JsonNode result = one.ok() ? json(one.answered()) : null;
            return new Entry<>(
                    one.index(),
                    one.outcome() == Event.Type.INFO ? Long.MAX_VALUE : one.returned(),
                    one.process(),
                    Objects.requireNonNullElse(one.node(), ""),
                    key,
                    new CustomAction("", one.f(), key, false, json(one.asked()), result),
                    one.outcome(),
                    CustomJson.of(result),
                    one.finalPhase());
        });
    }

    private static JsonNode json(Datum datum) {
        if (datum instanceof Datum.Items list) {
            return JSON.arrayNode()
                    .addAll(list.items().stream().map(JepsenTerms::json).toList());
        } else if (datum instanceof Datum.Fields map) {
            ObjectNode object = JSON.objectNode();
            map.fields().forEach((name, value) -> object.set(name, json(value)));
            return object;
        }
        String text = datum.text();
        return text == null
                ? JSON.nullNode()
                : text.matches("0|-?[1-9]\\d{0,17}")
                        ? JSON.numberNode(Long.parseLong(text))
                        : text.matches("true|false") ? JSON.booleanNode(text.equals("true")) : JSON.textNode(text);
    }

    /** Returns the operations as this built-in model takes them. */
    static Recording recording(List<Entry<CustomAction>> entries, ModelDefinition model, History history) {
        // A key on which nothing has succeeded has no evidence, and needs none.
        Set<String> used = entries.stream().filter(Entry::ok).map(Entry::key).collect(Collectors.toSet());
        return new Recording(
                        "the history",
                        Format.MINOS,
                        entries.stream()
                                .filter(entry -> used.contains(entry.key()))
                                .map(entry -> recorded(
                                        entry,
                                        model,
                                        history.operation(entry.index()).orElseThrow()))
                                .toList(),
                        List.of(),
                        EventIndex.of(history).header().nodes())
                .withValuesAsTexts(model.name());
    }

    private static Recorded recorded(Entry<CustomAction> entry, ModelDefinition model, Operation operation) {
        String f = entry.request().name();
        Datum asked = datum(entry.request().value());
        Optional<Datum> response =
                entry.ok() ? response(entry.request(), entry.result(), model) : Optional.of(Datum.NIL);
        Datum answered = response.orElse(Datum.NIL);
        boolean isLog = model.name().equals("kafka") && asked instanceof Datum.Scalar;
        boolean namesKeys = isLog || model.method() == ModelDefinition.Method.DEPENDENCIES;
        // Another tool may not record offsets, so the model itself takes a send without one.
        boolean lacksOffset =
                isLog && f.equals("send") && entry.ok() && entry.result().isNull();
        if (isLog) {
            answered = entry.ok()
                    ? onLog(f, entry.key(), f.equals("send") ? Datum.of(answered, asked) : answered)
                    : answered;
            asked = onLog(f, entry.key(), asked);
        } else if (namesKeys) {
            asked = within(entry.key(), asked);
            answered = within(entry.key(), answered);
        }
        // The models take a failure for a refusal unless its error says otherwise.
        boolean fails = response.isEmpty();
        Datum error = fails
                ? Datum.of(entry.result().path(REFUSAL).asText("precondition-failed"))
                : entry.ok() ? Datum.NIL : Datum.of("aborted: " + operation.error());
        return new Recorded(
                entry.index(),
                0,
                entry.process(),
                f,
                namesKeys ? null : entry.key(),
                asked,
                answered,
                fails ? Event.Type.FAIL : entry.type(),
                error,
                entry.index(),
                entry.completed(),
                operation.invokedNanos(),
                operation.completedNanos(),
                entry.node(),
                entry.isFinal() && entry.ok(),
                lacksOffset ? "its value must be the offset of the message" : null);
    }

    /** Returns what the model is to read of a result, or nothing if the result is a refusal. */
    private static Optional<Datum> response(CustomAction request, JsonNode result, ModelDefinition definition) {
        String model = definition.name();
        String refusal = result.path(REFUSAL).asText();
        if (refusal.equals("key-does-not-exist") && request.readOnly() && !model.equals("bank")) {
            return Optional.of(
                    model.endsWith("counter")
                            ? Datum.of("0")
                            : request.name().equals("contains") ? Datum.of("false") : Datum.NIL);
        } else if (REFUSALS.contains(refusal)) {
            return Optional.empty();
        } else if (!WITHOUT_RESULT.contains(request.name()) || result.isNull() || result.equals(request.value())) {
            return Optional.of(datum(result));
        } else if (result.isBoolean()) {
            return Optional.of(model.equals("set") ? datum(result) : Datum.NIL).filter(any -> result.booleanValue());
        } else if (!model.equals("set")
                && definition.operations().stream()
                        .anyMatch(line -> line.startsWith(request.name() + " ") && line.contains("→"))) {
            return Optional.of(datum(result));
        }
        // The result may mean a refusal, which the model would take for a success.
        throw new UserCode.Defect("the model " + model + " cannot read the result of " + request.says()
                + "; return true or null for a success, and false for a refusal");
    }

    private static Datum onLog(String f, String log, Datum value) {
        return Datum.of(
                f.equals("send")
                        ? Datum.of(Datum.of(f), Datum.of(log), value)
                        : Datum.of(Datum.of(f), new Datum.Fields(Map.of(log, value))));
    }

    /** All transactions are checked together, so the keys of different objects must differ. */
    private static Datum within(String object, Datum transaction) {
        if (!(transaction instanceof Datum.Items micros)) return transaction;
        return new Datum.Items(micros.items().stream()
                .map(micro -> {
                    List<Datum> parts = micro instanceof Datum.Items list ? list.items() : List.of();
                    return parts.size() != 3
                            ? micro
                            : Datum.of(parts.get(0), Datum.of(object + "/" + parts.get(1)), parts.get(2));
                })
                .toList());
    }

    private static Datum datum(JsonNode json) {
        if (json.isArray()) {
            return new Datum.Items(json.valueStream().map(JepsenTerms::datum).toList());
        }
        if (!json.isObject()) return json.isNull() ? Datum.NIL : Datum.of(json.asText());
        return new Datum.Fields(
                json.propertyStream().collect(Collectors.toMap(Map.Entry::getKey, field -> datum(field.getValue()))));
    }
}
