package io.minos.verifier.history;

import static io.minos.verifier.action.Instruction.NOTHING;
import static io.minos.verifier.action.KeyInstructions.UNSTATED;

import com.fasterxml.jackson.databind.JsonNode;
import io.minos.verifier.action.Branch;
import io.minos.verifier.action.Comparison;
import io.minos.verifier.action.EntryField;
import io.minos.verifier.action.Instruction;
import io.minos.verifier.action.Instruction.Malformed;
import io.minos.verifier.action.KeyInstructions.Delete;
import io.minos.verifier.action.KeyInstructions.Get;
import io.minos.verifier.action.KeyInstructions.GetAt;
import io.minos.verifier.action.KeyInstructions.Listing;
import io.minos.verifier.action.KeyInstructions.Put;
import io.minos.verifier.action.LeaseInstructions.Grant;
import io.minos.verifier.action.LeaseInstructions.Renew;
import io.minos.verifier.action.LeaseInstructions.Revoke;
import io.minos.verifier.action.ObjectInstructions.Add;
import io.minos.verifier.action.ObjectInstructions.Append;
import io.minos.verifier.action.ObjectInstructions.Elements;
import io.minos.verifier.action.ObjectInstructions.Sum;
import io.minos.verifier.action.ObjectInstructions.Transfer;
import io.minos.verifier.action.QueueInstructions;
import io.minos.verifier.action.QueueInstructions.Acquired;
import io.minos.verifier.action.QueueInstructions.Leader;
import io.minos.verifier.action.QueueInstructions.Owner;
import io.minos.verifier.action.QueueInstructions.Refuse;
import io.minos.verifier.action.RevisionInstructions.Compact;
import io.minos.verifier.store.KeyEntry;
import io.minos.verifier.store.KeySpan;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The meaning of each operation of docs/reference/history.md, as instructions. {@link ApiTranslator} has etcd's API.
 */
final class OperationTranslator {
    private static final Instruction MISFIT = new Malformed("its response does not fit its request");

    private final HistoryHeader header;
    private final Fields fields;
    private final Exchange exchange;
    private final JsonNode request;
    private final JsonNode response;

    OperationTranslator(HistoryHeader header, Fields fields, Exchange exchange) {
        this.header = header;
        this.fields = fields;
        this.exchange = exchange;
        this.request = exchange.request();
        this.response = exchange.response();
    }

    static OperationFamily family(String f) {
        return switch (f) {
            case "read", "write", "delete", "cas" -> OperationFamily.REGISTERS;
            case "add", "members" -> OperationFamily.SETS;
            case "range", "final-read" -> OperationFamily.LISTINGS;
            case "txn", "guarded-txn" -> OperationFamily.TRANSACTIONS;
            case "counter-add", "counter-read" -> OperationFamily.COUNTERS;
            case "open-accounts", "transfer", "balances" -> OperationFamily.BANKS;
            case "list-txn" -> OperationFamily.LISTS;
            case "lease-grant", "lease-keep-alive", "lease-revoke", "lease-put" -> OperationFamily.LEASES;
            case "lock-try", "lock-release", "guarded-read", "guarded-write" -> OperationFamily.LOCKS;
            case "election-campaign",
                    "election-proclaim",
                    "election-resign",
                    "election-leader",
                    "service-lock",
                    "service-unlock" -> OperationFamily.ELECTIONS;
            case "read-at", "compact" -> OperationFamily.COMPACTIONS;
            case "api-range", "api-put", "api-delete-range", "api-txn", "api-lease-grant", "api-lease-revoke" ->
                OperationFamily.API;
            default -> OperationFamily.UNKNOWN;
        };
    }

    /**
     * Returns null if the response says nothing that a sequential store could replay.
     *
     * @param since for a read of a prefix that need not be atomic, its first step
     */
    @Nullable
    Instruction instruction(Instruction.@Nullable Begin since) {
        return switch (exchange.f()) {
            case "read", "guarded-read" -> shown("kv");
            case "write", "add" -> Instruction.of(shown("prev"), put(0));
            case "delete", "lock-release" ->
                Instruction.of(
                        shown("prev"),
                        new Delete(KeySpan.of(key()), response.path("deleted").asLong(UNSTATED)));
            case "cas" -> compareAndSet();
            case "range", "members", "final-read" -> listing(since);
            case "txn" -> transaction();
            case "guarded-txn" -> new Branch(guards(), succeeded(), transaction(), refusedTransaction());
            case "read-at" ->
                new GetAt(key(), number("revision"), exchange.isOk(), fields.entryOrNull(response.path("kv")));
            case "compact" -> new Compact(number("revision"));
            case "lease-grant" ->
                new Grant(
                        response.path("lease").asLong(number("lease")),
                        number("ttl"),
                        response.path("granted").asLong(),
                        exchange.invoked().nanos());
            case "lease-keep-alive" -> keepAlive();
            case "lease-revoke" ->
                new Revoke(
                        number("lease"),
                        !header.namesStore()
                                || header.refusesEndedLeases()
                                || (exchange.revision() != 0 && !header.hasSparseRevisions())
                                || !exchange.isOk());
            case "lease-put" -> put(number("lease"));
            case "lock-try" -> lockTry();
            case "guarded-write" -> guardedWrite();
            case "election-campaign", "service-lock" -> entry();
            case "election-proclaim" ->
                new Branch(
                        List.of(isCandidacy()),
                        null,
                        put(number("lease")),
                        new Refuse(QueueInstructions.NOT_LEADER, key()));
            case "election-resign" ->
                new Branch(List.of(isCandidacy()), null, new Delete(KeySpan.of(key()), UNSTATED), NOTHING);
            case "service-unlock" -> new Delete(KeySpan.of(key()), UNSTATED);
            case "election-leader" -> new Leader(queue(), exchange.isOk(), fields.entryOrNull(response.path("kv")));
            case "counter-add" -> new Add(key(), number("delta"));
            case "counter-read" -> exchange.isOk() ? new Sum(key(), Fields.number(response, "value")) : NOTHING;
            case "open-accounts" ->
                Instruction.of(accounts().stream()
                        .<Instruction>map(account -> new Put(account, Long.toString(number("balance")), 0))
                        .toList());
            case "transfer" ->
                new Transfer(
                        new Add(fields.key(request, "from"), -number("amount")),
                        new Add(fields.key(request, "to"), number("amount")),
                        succeeded());
            case "balances" -> balances();
            case "list-txn" -> listTransaction();
            default -> throw new IllegalArgumentException(exchange.f());
        };
    }

    private String key() {
        return fields.key(request, "key");
    }

    private long number(String name) {
        return Fields.number(request, name);
    }

    private @Nullable Boolean succeeded() {
        return Fields.flag(response, "succeeded");
    }

    private Instruction put(long lease) {
        return new Put(key(), Fields.text(request.path("value"), "value"), lease);
    }

    /** Returns the claim that a field of the response makes about the request's key, if the response has the field. */
    private Instruction shown(String field) {
        return response.has(field) ? new Get(key(), fields.entryOrNull(response.path(field))) : NOTHING;
    }

    private Instruction compareAndSet() {
        Comparison expected = request.hasNonNull("expect")
                ? Comparison.hasValue(key(), Fields.text(request.path("expect"), "expect"))
                : Comparison.isAbsent(key());
        return new Branch(List.of(expected), succeeded(), put(0), shown("kv"));
    }

    private Instruction listing(Instruction.@Nullable Begin since) {
        if (!exchange.isOk()) return NOTHING;
        KeySpan keys = KeySpan.ofPrefix(fields.key(request, "prefix"));
        List<KeyEntry> shown =
                response.path("kvs").valueStream().map(fields::entry).toList();
        boolean fits = shown.stream()
                                .map(KeyEntry::key)
                                .filter(keys::contains)
                                .distinct()
                                .count()
                        == shown.size()
                && response.path("count").asLong(shown.size()) == shown.size();
        return fits ? new Listing(keys, shown, since) : MISFIT;
    }

    private List<Comparison> guards() {
        List<Comparison> guards = new ArrayList<>();
        for (JsonNode guard : request.path("if")) {
            String key = fields.key(guard, "key");
            guards.add(
                    guard.hasNonNull("value")
                            ? Comparison.hasValue(key, guard.path("value").asText())
                            : Comparison.isAbsent(key));
            if (guard.path("mod").asLong() != 0) {
                guards.add(Comparison.equalTo(
                        key, EntryField.MOD, guard.path("mod").asLong()));
            }
        }
        return guards;
    }

    private Instruction transaction() {
        boolean isAnswered = exchange.isOk() && !Boolean.FALSE.equals(succeeded());
        JsonNode answers = response.path("ops");
        List<Instruction> parts = new ArrayList<>();
        for (int i = 0; i < request.path("ops").size(); i++) {
            JsonNode step = request.path("ops").path(i);
            String key = fields.name(Fields.text(step.path(1), "ops"));
            switch (step.path(0).asText()) {
                case "w" -> parts.add(new Put(key, Fields.text(step.path(2), "ops"), 0));
                case "d" -> parts.add(new Delete(KeySpan.of(key), UNSTATED));
                default -> {
                    JsonNode answer = answers.path(i);
                    if (isAnswered) parts.add(answer.path(1).equals(step.path(1)) ? read(answer) : MISFIT);
                }
            }
        }
        return Instruction.of(parts);
    }

    private Instruction refusedTransaction() {
        return Boolean.FALSE.equals(succeeded())
                ? Instruction.of(
                        response.path("ops").valueStream().map(this::read).toList())
                : NOTHING;
    }

    /** Reads {@code ["r", key, value, mod]}. */
    private Instruction read(JsonNode step) {
        if (!step.path(0).asText().equals("r")) return MISFIT;
        String key = fields.name(Fields.text(step.path(1), "ops"));
        return new Get(
                key,
                !step.hasNonNull(2)
                        ? null
                        : fields.shared(new KeyEntry(
                                key, step.path(2).asText(), 0, step.path(3).asLong(), 0, 0)));
    }

    /** A renewal without a response can only have made the lease last longer, which a lease may do anyway. */
    private @Nullable Instruction keepAlive() {
        if (!response.hasNonNull("ttl")) return null;
        var renew = new Renew(
                number("lease"),
                Fields.number(response, "ttl"),
                exchange.invoked().nanos());
        return header.hasSessions() && !renew.writes() ? null : renew;
    }

    /**
     * A store without revisions may refuse a lock without naming its owner. A contender that waits in the store's
     * queue only for a moment can cause such a refusal, so the refusal says nothing about any state.
     */
    private @Nullable Instruction lockTry() {
        KeyEntry owner = fields.entryOrNull(response.path("owner"));
        Boolean entered = Fields.flag(response, "entered");
        boolean enters = !exchange.isOk()
                || Boolean.TRUE.equals(entered)
                || (owner != null && owner.key().equals(key()));
        if (!enters && owner == null) return null;
        Instruction entry = new Branch(
                List.of(Comparison.isAbsent(key())),
                exchange.revision() == 0 ? null : entered,
                enters ? new Put(key(), "", number("lease")) : NOTHING,
                NOTHING);
        return !exchange.isOk()
                ? entry
                : Instruction.of(
                        entry,
                        new Owner(
                                KeySpan.ofPrefix(fields.key(request, "lock")),
                                key(),
                                response.path("create").asLong(),
                                owner));
    }

    private KeySpan queue() {
        return KeySpan.ofPrefix(fields.name(fields.key(request, "name") + "/"));
    }

    private String candidate() {
        return fields.name(queue().first() + Long.toHexString(number("lease")));
    }

    private Comparison isCandidacy() {
        return Comparison.equalTo(key(), EntryField.CREATE, number("rev"));
    }

    /** A candidate that is in the queue already keeps its place, and a campaign then proclaims its value. */
    private Instruction entry() {
        var put = new Put(candidate(), request.path("value").asText(""), number("lease"));
        return new Branch(
                List.of(Comparison.isAbsent(put.key())),
                null,
                put,
                request.has("value")
                        ? new Branch(
                                List.of(Comparison.hasValue(
                                        put.key(), request.path("value").asText())),
                                null,
                                NOTHING,
                                put)
                        : NOTHING);
    }

    /** Returns the second step of a call that waits in a queue: it acquires, or else it gives up and deletes its key. */
    Instruction endOfWait(Instruction.Begin entry) {
        if (!exchange.isOk()) return new Delete(KeySpan.of(candidate()), UNSTATED);
        boolean isLock = exchange.f().equals("service-lock");
        return response.path("key").asText().equals(candidate())
                        && (isLock || response.path("rev").asLong() > 0)
                ? new Acquired(queue(), candidate(), entry, response.path("rev").asLong(), isLock)
                : MISFIT;
    }

    private Instruction guardedWrite() {
        List<Comparison> fence = !request.path("fenced").asBoolean()
                ? List.of()
                : List.of(Comparison.equalTo(fields.key(request, "holder"), EntryField.CREATE, number("create")));
        return new Branch(fence, succeeded(), Instruction.of(shown("prev"), put(0)), NOTHING);
    }

    private List<String> accounts() {
        return request.path("accounts")
                .valueStream()
                .map(account -> fields.name(account.asText()))
                .toList();
    }

    private Instruction balances() {
        if (!exchange.isOk()) return NOTHING;
        List<String> missing = new ArrayList<>(accounts());
        List<Instruction> parts = new ArrayList<>();
        for (JsonNode one : response.path("balances")) {
            String account = fields.key(one, "account");
            parts.add(missing.remove(account) ? new Sum(account, Fields.number(one, "balance")) : MISFIT);
        }
        missing.forEach(account -> parts.add(new Get(account, null)));
        return Instruction.of(parts);
    }

    private Instruction listTransaction() {
        Iterator<JsonNode> lists = response.path("lists").iterator();
        List<Instruction> parts = new ArrayList<>();
        for (JsonNode step : request.path("ops")) {
            if (step.hasNonNull("append")) {
                parts.add(
                        new Append(fields.key(step, "key"), step.path("append").asText()));
            } else if (exchange.isOk()) {
                parts.add(
                        !lists.hasNext()
                                ? MISFIT
                                : new Elements(
                                        fields.key(step, "key"),
                                        lists.next()
                                                .path("elements")
                                                .valueStream()
                                                .map(JsonNode::asText)
                                                .toList()));
            }
        }
        return lists.hasNext() ? MISFIT : Instruction.of(parts);
    }
}
