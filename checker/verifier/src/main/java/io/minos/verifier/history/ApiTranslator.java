package io.minos.verifier.history;

import static io.minos.verifier.action.KeyInstructions.UNSTATED;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.MissingNode;
import io.minos.verifier.action.Branch;
import io.minos.verifier.action.Comparison;
import io.minos.verifier.action.EntryField;
import io.minos.verifier.action.Instruction;
import io.minos.verifier.action.Instruction.Malformed;
import io.minos.verifier.action.KeyInstructions.Delete;
import io.minos.verifier.action.KeyInstructions.Get;
import io.minos.verifier.action.KeyInstructions.Put;
import io.minos.verifier.action.LeaseInstructions.Grant;
import io.minos.verifier.action.LeaseInstructions.Revoke;
import io.minos.verifier.action.RangeQuery;
import io.minos.verifier.action.RevisionInstructions.InnerHeader;
import io.minos.verifier.action.RevisionInstructions.NegativeRevision;
import io.minos.verifier.store.KeyEntry;
import io.minos.verifier.store.KeySpan;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Translates the messages of etcd's {@code rpc.proto}. A field that is absent has its default, and a response that is a
 * missing node was never received.
 */
final class ApiTranslator {
    private static final JsonNode NO_RESPONSE = MissingNode.getInstance();
    private static final Instruction MISFIT = new Malformed("its response does not fit its request");

    private final Fields fields;
    private final Exchange exchange;

    ApiTranslator(Fields fields, Exchange exchange) {
        this.fields = fields;
        this.exchange = exchange;
    }

    /** Returns null for a transaction with an empty operation, which etcd refuses in every state. */
    @Nullable
    Instruction instruction() {
        JsonNode request = exchange.request().path("request");
        if (hasEmptyOperation(request)) return exchange.isOk() ? MISFIT : null;
        JsonNode response = exchange.response().path("response");
        return switch (exchange.f()) {
            case "api-lease-grant" -> grant(request, response);
            case "api-lease-revoke" -> new Revoke(request.path("ID").asLong(), true);
            default -> message(exchange.f().substring("api-".length()).replace('-', '_'), request, response);
        };
    }

    /** A member serves a transaction from its own state if every operation of both branches is a serializable range. */
    boolean isSerializable() {
        JsonNode request = exchange.request().path("request");
        if (!exchange.f().equals("api-txn")) {
            return exchange.f().equals("api-range")
                    && request.path("serializable").asBoolean();
        }
        return operations(request)
                .allMatch(
                        part -> part.path("request_range").path("serializable").asBoolean());
    }

    private static Stream<JsonNode> operations(JsonNode txn) {
        return Stream.concat(
                txn.path("success").valueStream(), txn.path("failure").valueStream());
    }

    private static boolean hasEmptyOperation(JsonNode txn) {
        return operations(txn).anyMatch(part -> part.isEmpty() || hasEmptyOperation(part.path("request_txn")));
    }

    private Instruction message(String kind, JsonNode request, JsonNode response) {
        return switch (kind) {
            case "range" -> range(request, response);
            case "put" -> put(request, response);
            case "delete_range" -> deleteRange(request, response);
            case "txn" -> txn(request, response);
            default -> throw new Rejection("etcd has no request \"" + kind + "\"");
        };
    }

    private Instruction grant(JsonNode request, JsonNode response) {
        long requested = request.path("ID").asLong();
        long id = response.path("ID").asLong(requested);
        return requested != 0 && id != requested
                ? MISFIT
                : new Grant(
                        id,
                        request.path("TTL").asLong(),
                        response.path("TTL").asLong(),
                        exchange.invoked().nanos());
    }

    private Instruction range(JsonNode request, JsonNode response) {
        var bounds = new RangeQuery.Bounds(
                request.path("min_mod_revision").asLong(),
                request.path("max_mod_revision").asLong(),
                request.path("min_create_revision").asLong(),
                request.path("max_create_revision").asLong());
        var options = new RangeQuery.Options(
                request.path("limit").asLong(),
                constant(request, "sort_order", RangeQuery.Order.NONE),
                constant(request, "sort_target", EntryField.KEY),
                request.path("keys_only").asBoolean(),
                request.path("count_only").asBoolean(),
                bounds);
        return new RangeQuery(
                keys(request),
                request.path("revision").asLong(),
                options,
                response.isMissingNode()
                        ? null
                        : new RangeQuery.Page(
                                entries(response.path("kvs")),
                                response.path("count").asLong(),
                                response.path("more").asBoolean()));
    }

    private Instruction put(JsonNode request, JsonNode response) {
        var put = new Put(
                key(request),
                request.path("ignore_value").asBoolean()
                        ? null
                        : request.path("value").asText(),
                request.path("lease").asLong(),
                request.path("ignore_lease").asBoolean());
        if (!request.path("prev_kv").asBoolean()) return response.has("prev_kv") ? MISFIT : put;
        return response.isMissingNode()
                ? put
                : Instruction.of(
                        new Get(put.key(), response.has("prev_kv") ? entry(response.path("prev_kv")) : null), put);
    }

    private Instruction deleteRange(JsonNode request, JsonNode response) {
        if (response.isMissingNode()) return new Delete(keys(request), UNSTATED);
        var delete = new Delete(keys(request), response.path("deleted").asLong());
        List<KeyEntry> previous = entries(response.path("prev_kvs"));
        if (!request.path("prev_kv").asBoolean()) return previous.isEmpty() ? delete : MISFIT;
        var page = new RangeQuery.Page(previous, previous.size(), false);
        return Instruction.of(new RangeQuery(delete.keys(), 0, RangeQuery.Options.NONE, page), delete);
    }

    private Instruction txn(JsonNode request, JsonNode response) {
        Boolean succeeded =
                response.isMissingNode() ? null : response.path("succeeded").asBoolean();
        return new Branch(
                request.path("compare").valueStream().map(this::comparison).toList(),
                succeeded,
                branch(request.path("success"), Boolean.TRUE.equals(succeeded) ? response : NO_RESPONSE),
                branch(request.path("failure"), Boolean.FALSE.equals(succeeded) ? response : NO_RESPONSE));
    }

    private Instruction branch(JsonNode requests, JsonNode response) {
        JsonNode answers = response.path("responses");
        if (!response.isMissingNode() && answers.size() != requests.size()) return MISFIT;
        List<Instruction> parts = new ArrayList<>();
        for (int i = 0; i < requests.size(); i++) {
            JsonNode request = requests.path(i);
            String kind = Stream.of("range", "put", "delete_range", "txn")
                    .filter(one -> request.has("request_" + one))
                    .findFirst()
                    .orElse("");
            JsonNode answer = answers.path(i).path("response_" + kind);
            if (kind.isEmpty() || answer.isMissingNode() != response.isMissingNode()) return MISFIT;
            long revision = request.path("request_range").path("revision").asLong();
            if (revision < 0) parts.add(new NegativeRevision(revision));
            parts.add(message(kind, request.path("request_" + kind), answer));
            // etcd does not document these headers, so one may also be absent, or have the transaction's revision.
            long inner = answer.path("header").path("revision").asLong();
            if (inner != 0 && inner != exchange.revision()) parts.add(new InnerHeader(inner));
        }
        return Instruction.of(parts);
    }

    /** The operand of another target than the one that is named counts as absent (txn.go, compareKV). */
    private Comparison comparison(JsonNode compare) {
        EntryField target = constant(compare, "target", EntryField.VERSION);
        long number = compare.path(
                        switch (target) {
                            case CREATE -> "create_revision";
                            case MOD -> "mod_revision";
                            case LEASE -> "lease";
                            default -> "version";
                        })
                .asLong();
        return new Comparison(
                keys(compare),
                target,
                constant(compare, "result", Comparison.Relation.EQUAL),
                new KeyEntry("", compare.path("value").asText(), number, number, number, number));
    }

    private String key(JsonNode message) {
        return fields.name(EntryField.expand(message.path("key").asText()));
    }

    private KeySpan keys(JsonNode message) {
        return KeySpan.ofRange(
                key(message), EntryField.expand(message.path("range_end").asText()));
    }

    private List<KeyEntry> entries(JsonNode kvs) {
        return kvs.valueStream().map(this::entry).toList();
    }

    private KeyEntry entry(JsonNode kv) {
        return fields.shared(new KeyEntry(
                key(kv),
                kv.path("value").asText(),
                kv.path("create_revision").asLong(),
                kv.path("mod_revision").asLong(),
                kv.path("version").asLong(),
                kv.path("lease").asLong()));
    }

    private static <E extends Enum<E>> E constant(JsonNode message, String field, E byDefault) {
        String name = message.path(field).asText(byDefault.name());
        return Stream.of(byDefault.getDeclaringClass().getEnumConstants())
                .filter(one -> one.name().equals(name))
                .findFirst()
                .orElseThrow(() -> new Rejection("\"" + field + "\" has a value that etcd does not know"));
    }
}
