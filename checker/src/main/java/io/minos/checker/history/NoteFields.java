package io.minos.checker.history;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/** The types of those fields in the events of the nemesis and the runner that a verdict depends on. */
final class NoteFields {
    private enum Type {
        STRING("a string", node -> node.isTextual() || node.isNumber()),
        INTEGER(
                "an integer",
                node -> node.canConvertToExactIntegral() || node.asText().matches("-?\\d{1,18}")),
        /** The facts of a cluster are written as strings. */
        BOOLEAN_FACT("true or false", value -> value.asText().matches("true|false")),
        BOOLEAN("true or false", JsonNode::isBoolean),
        LIST("a list", JsonNode::isArray),
        OBJECT("an object", JsonNode::isObject);

        private final String words;

        @SuppressWarnings("ImmutableEnumChecker") // these predicates have no state
        private final Predicate<JsonNode> test;

        Type(String words, Predicate<JsonNode> test) {
            this.words = words;
            this.test = test;
        }
    }

    private record Field(String name, Type type, boolean required) {}

    private static final Field ID = required("id", Type.STRING);
    private static final Field NODE = required("node", Type.STRING);
    private static final Field EVIDENCE = optional("evidence", Type.LIST);
    private static final Map<String, List<Field>> FIELDS = Map.ofEntries(
            Map.entry(
                    F.RUN,
                    List.of(
                            optional(HistoryFormat.VERSION_FIELD, Type.INTEGER),
                            optional("nodes", Type.LIST),
                            optional("checks", Type.LIST),
                            optional("notJudged", Type.LIST),
                            optional("plannedFaults", Type.LIST),
                            optional("limitsMillis", Type.OBJECT),
                            optional("serviceLimits", Type.OBJECT),
                            optional("strictLocks", Type.BOOLEAN),
                            optional("sharedWithOthers", Type.BOOLEAN_FACT),
                            optional("remoteHosts", Type.BOOLEAN_FACT))),
            Map.entry(
                    F.FAULT_INJECT,
                    List.of(
                            ID,
                            required("kind", Type.STRING),
                            optional("target", Type.LIST),
                            optional("parameters", Type.OBJECT),
                            optional("traits", Type.LIST),
                            optional("amountsTo", Type.LIST))),
            Map.entry(F.FAULT_MISSED, List.of(ID, required("kind", Type.STRING), optional("reason", Type.STRING))),
            Map.entry(F.FAULT_ACTIVE, List.of(ID, EVIDENCE)),
            Map.entry(F.FAULT_HIT, List.of(ID, required("agoNanos", Type.INTEGER))),
            Map.entry(F.FAULT_HEAL, List.of(ID)),
            Map.entry(F.FAULT_HEALED, List.of(ID, EVIDENCE, optional("effective", Type.BOOLEAN))),
            Map.entry(
                    F.BACKUP_CONTENTS,
                    List.of(
                            ID,
                            NODE,
                            required("restored", Type.BOOLEAN),
                            required("revision", Type.INTEGER),
                            required("count", Type.INTEGER),
                            required("keys", Type.LIST))),
            Map.entry(F.PHASE, List.of(required("name", Type.STRING))),
            Map.entry(F.LEADER, List.of(NODE, optional("term", Type.INTEGER))),
            Map.entry(
                    F.NODE_STATE,
                    List.of(
                            NODE,
                            required("state", Type.STRING),
                            optional("requested", Type.BOOLEAN),
                            optional("status", Type.INTEGER),
                            optional("signal", Type.STRING))),
            Map.entry(F.MEMBER_DOWN, List.of(NODE, required("agoNanos", Type.INTEGER))),
            Map.entry(F.MEMBER_UP, List.of(NODE)),
            Map.entry(F.STALL, List.of(required("nanos", Type.INTEGER))),
            Map.entry(F.PROCESSORS_BUSY, List.of(required("nanos", Type.INTEGER))),
            Map.entry(F.COVERAGE, List.of(required("rows", Type.OBJECT))),
            Map.entry(
                    F.ASSERTION,
                    List.of(
                            required("type", Type.STRING),
                            required("message", Type.STRING),
                            required("hit", Type.BOOLEAN),
                            required("condition", Type.BOOLEAN))),
            Map.entry(F.ASSERTIONS_UNREAD, List.of(required("problem", Type.STRING))),
            Map.entry(F.HARNESS_FAILURE, List.of(required("reason", Type.STRING))),
            Map.entry(F.PROBE, List.of(required("ok", Type.BOOLEAN))),
            Map.entry(F.BROKEN_PROMISE, List.of(required("promise", Type.STRING), optional("last", Type.LIST))));

    private NoteFields() {}

    private static Field required(String name, Type type) {
        return new Field(name, type, true);
    }

    private static Field optional(String name, Type type) {
        return new Field(name, type, false);
    }

    static void check(String f, @Nullable JsonNode value) throws MalformedEvent {
        for (Field field : FIELDS.getOrDefault(f, List.of())) {
            if (value != null && value.hasNonNull(field.name())) {
                if (!field.type().test.test(value.get(field.name()))) {
                    throw new MalformedEvent("\"" + field.name() + "\" must be " + field.type().words);
                }
            } else if (field.required()) {
                throw MalformedEvent.missing(field.name());
            }
        }
    }
}
