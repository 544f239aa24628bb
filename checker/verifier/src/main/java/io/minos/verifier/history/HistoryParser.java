package io.minos.verifier.history;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.MissingNode;
import io.minos.verifier.action.Instruction;
import io.minos.verifier.action.Instruction.Opaque;
import io.minos.verifier.action.LeaseInstructions;
import io.minos.verifier.action.QueueInstructions;
import io.minos.verifier.action.RevisionInstructions;
import io.minos.verifier.action.WatchDelivery;
import io.minos.verifier.history.RecordedOperation.Moment;
import io.minos.verifier.history.RecordedOperation.Outcome;
import io.minos.verifier.store.KeySpan;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** Pairs the lines of a history into operations, and collects its faults. */
public final class HistoryParser {
    /** The errors that say something about the store's state, each with the operations in which it does. */
    private static final Map<String, Pattern> REFUSALS = Map.of(
            LeaseInstructions.LEASE_NOT_FOUND,
            Pattern.compile("lease-put|lease-revoke|lock-try|election-campaign|election-proclaim|service-lock|api-.*"),
            LeaseInstructions.LEASE_EXISTS,
            Pattern.compile("(api-)?lease-grant"),
            RevisionInstructions.COMPACTED,
            Pattern.compile("read-at|compact|api-.*"),
            RevisionInstructions.FUTURE_REVISION,
            Pattern.compile("read-at|compact|api-.*"),
            QueueInstructions.NO_LEADER,
            Pattern.compile("election-leader"),
            QueueInstructions.NOT_LEADER,
            Pattern.compile("election-proclaim"),
            "key-not-found",
            Pattern.compile("api-.*"));
    /** The errors with which etcd refuses a request in every state. They are responses, and are not replayed. */
    private static final Set<String> INVALID_REQUESTS = Set.of(
            "empty-key",
            "value-provided",
            "lease-provided",
            "too-many-operations",
            "duplicate-key",
            "lease-ttl",
            "request-too-large",
            "permission-denied");
    /** The operations that are not replayed, and that change no key and no lease. */
    private static final Set<String> INERT = Set.of(
            "lease-time-to-live",
            "leases",
            "member-list",
            "member-update",
            "member-add",
            "member-remove",
            "member-promote",
            "alarms",
            "disarm",
            "defragment",
            "hash-kv",
            "status",
            "auth-login",
            "auth-change",
            "auth-get",
            "auth-probe",
            "election-observe");

    private static final Set<String> DAMAGING_TRAITS = Set.of("loses-unsynced-data", "damages-files", "runs-command");
    /** An older history has no traits. */
    private static final Set<String> DAMAGING_KINDS =
            Set.of("power-cut", "read-only-disk", "wipe", "bit-flip", "torn-end", "roll-back", "command");
    /** Nor does an older history say which kinds of fault the action of an I/O point amounts to. */
    private static final Map<String, List<String>> KINDS_OF_IO_POINTS = Map.of(
            "kill",
            List.of("kill"),
            "power-cut",
            List.of("power-cut"),
            "torn-write",
            List.of("power-cut"),
            "eio",
            List.of("disk-error", "kill"),
            "enospc",
            List.of("disk-full", "kill"),
            "delay",
            List.of("slow-disk"));

    private static final Set<String> NOT_HEALED = Set.of("damage-stays", "heal-failed", "heal-unconfirmed");

    private final Fields fields = new Fields();
    private final Map<String, JsonNode> invocations = new LinkedHashMap<>();
    private final Map<String, WatchTranslator> watches = new HashMap<>();
    private final Map<String, Disturbance> disturbances = new LinkedHashMap<>();
    private final List<RecordedOperation> operations = new ArrayList<>();
    private final Map<String, Long> responses = new TreeMap<>();
    private HistoryHeader header = new HistoryHeader(MissingNode.getInstance());
    private Moment last = new Moment(Long.MIN_VALUE, Long.MIN_VALUE);
    private long lines;
    private long fingerprint;
    /** The requests of this last phase are known to corrupt the store, and are judged by themselves. */
    private boolean isHeldBack;

    /** @throws Rejection if a line is malformed, or the lines are out of order */
    public static ParsedHistory parse(Iterator<JsonNode> lines) {
        var parser = new HistoryParser();
        lines.forEachRemaining(parser::add);
        return parser.finish();
    }

    /** @throws Rejection if the line is malformed, or does not follow the last one */
    public void add(JsonNode line) {
        try {
            read(line);
        } catch (Rejection e) {
            throw new Rejection("line " + lines + " of the history is malformed: " + e.getMessage());
        }
    }

    public ParsedHistory finish() {
        invocations.values().forEach(invocation -> add(new Exchange(invocation, MissingNode.getInstance())));
        operations.sort(Comparator.comparingLong(RecordedOperation::id));
        return new ParsedHistory(
                header,
                Long.toHexString(fingerprint),
                lines,
                operations,
                List.copyOf(disturbances.values()),
                responses);
    }

    private void read(JsonNode line) {
        lines++;
        Moment now = Exchange.moment(line);
        if (now.index() <= last.index() || now.nanos() < last.nanos()) {
            throw new Rejection("its index or time goes back");
        }
        last = now;
        String process = Fields.text(line.path("process"), "process");
        String f = Fields.text(line.path("f"), "f");
        fingerprint = (fingerprint * 1_000_003 + now.nanos()) * 31 + f.hashCode();
        if (process.equals("runner") || process.equals("nemesis")) {
            note(f, line.path("value"));
        } else if (isHeldBack || header.isInOtherTerms()) {
            if (line.path("type").asText().equals("ok")) responses.merge(isHeldBack ? "held back" : f, 1L, Long::sum);
        } else if (f.equals("watch") || f.equals("watch-response")) {
            watch(process, f, line);
        } else if (line.path("type").asText().equals("invoke")) {
            if (invocations.put(process, line) != null) throw new Rejection("its process has another operation open");
        } else {
            JsonNode invocation = invocations.remove(process);
            if (invocation == null || !invocation.path("f").asText().equals(f)) {
                throw new Rejection("it has no invocation");
            }
            add(new Exchange(invocation, line));
        }
    }

    private void note(String f, JsonNode value) {
        switch (f) {
            case "run" -> header = lines == 1 ? new HistoryHeader(value) : header;
            case "phase" -> isHeldBack |= value.path("name").asText().equals("held-back");
            case "padding", "padded" ->
                addUnrecordedWrites(f, KeySpan.of(value.path("key").asText()));
            case "fault-inject" -> injected(value);
            case "fault-healed" -> healed(value);
            case "leader", "node-state" ->
                disturbances.put(
                        "#" + last.index(),
                        new Disturbance(last.index(), List.of(), last.nanos(), last.nanos(), false));
            default -> {
                /* The other notes are measurements. */
            }
        }
    }

    private void injected(JsonNode fault) {
        List<String> kinds = new ArrayList<>(List.of(fault.path("kind").asText()));
        fault.path("amountsTo").forEach(kind -> kinds.add(kind.asText()));
        if (!fault.has("traits") && kinds.get(0).equals("io-point")) {
            kinds.addAll(KINDS_OF_IO_POINTS.getOrDefault(
                    fault.path("parameters").path("action").asText("kill"), List.of()));
            if (fault.path("parameters").path("during").asText().equals("start")) kinds.add("kill");
        }
        List<String> traits =
                fault.path("traits").valueStream().map(JsonNode::asText).toList();
        boolean damages = traits.stream().anyMatch(DAMAGING_TRAITS::contains)
                || kinds.stream().anyMatch(DAMAGING_KINDS::contains);
        disturbances.put(
                fault.path("id").asText(), new Disturbance(last.index(), kinds, last.nanos(), Long.MAX_VALUE, damages));
        if (traits.contains("fills-disk") || kinds.get(0).equals("disk-full")) {
            addUnrecordedWrites("fault-inject", null);
        }
    }

    private void healed(JsonNode fault) {
        List<String> evidence = fault.path("evidence")
                .valueStream()
                .map(one -> one.path("kind").asText())
                .toList();
        String id = fault.path("id").asText();
        if (evidence.contains("not-injected")) disturbances.remove(id);
        if (evidence.stream().noneMatch(NOT_HEALED::contains)) {
            disturbances.computeIfPresent(id, (same, injected) -> injected.endingAt(last.nanos()));
        }
    }

    /** Minos fills a store with writes that the history does not have. They count as one unknown operation. */
    private void addUnrecordedWrites(String f, @Nullable KeySpan keys) {
        operations.add(new RecordedOperation(
                last.index(),
                f,
                OperationFamily.UNKNOWN,
                Outcome.INDETERMINATE,
                last,
                Moment.NEVER,
                0,
                false,
                null,
                new Opaque(keys, 0)));
    }

    /** A response of a watch only claims that something has happened, so its step may be as late as its arrival. */
    private void watch(String process, String f, JsonNode line) {
        if (f.equals("watch") && line.path("type").asText().equals("invoke")) {
            watches.put(process, new WatchTranslator(fields, line));
            return;
        }
        WatchTranslator watch = watches.get(process);
        if (watch == null) throw new Rejection("its process has no watch");
        if (f.equals("watch")) {
            watch.closedByClient();
            return;
        }
        responses.merge(f, 1L, Long::sum);
        WatchDelivery delivery = watch.delivery(line);
        if (delivery == null) return;
        operations.add(new RecordedOperation(
                last.index(),
                fields.name(f),
                OperationFamily.WATCHES,
                Outcome.ANSWERED,
                new Moment(last.index() - 1, last.nanos()),
                last,
                0,
                false,
                null,
                delivery));
    }

    private void add(Exchange exchange) {
        Pattern refusable = exchange.hasFailed() ? REFUSALS.get(exchange.error()) : null;
        boolean isRefused = refusable != null
                && refusable.matcher(exchange.f()).matches()
                && !(header.hasSessions() && exchange.error().equals(LeaseInstructions.LEASE_EXISTS));
        if (exchange.isOk()
                || refusable != null
                || (exchange.hasFailed() && INVALID_REQUESTS.contains(exchange.error()))) {
            responses.merge(exchange.f(), 1L, Long::sum);
        }
        if (INERT.contains(exchange.f())
                || exchange.completion().path("facts").path("replica").asBoolean()) return;
        OperationFamily family = OperationTranslator.family(exchange.f());
        JsonNode request = exchange.request();
        if (family == OperationFamily.API
                && header.omitsDetailsOf(request.path("space").asText("?"))) {
            family = OperationFamily.UNKNOWN;
        }
        var builder = new Builder(exchange, family, isRefused);
        if (family == OperationFamily.UNKNOWN) {
            KeySpan keys = request.path("key").isTextual()
                    ? KeySpan.of(request.path("key").asText())
                    : null;
            if (!request.path("readOnly").asBoolean()) {
                builder.add(new Opaque(keys, request.path("lease").asLong()), false);
            }
        } else if (family == OperationFamily.API) {
            var api = new ApiTranslator(fields, exchange);
            Instruction instruction = api.instruction();
            if (instruction != null) builder.add(instruction, api.isSerializable());
        } else {
            addKnown(exchange, builder);
        }
    }

    /** Only a revision makes the read of a prefix a snapshot, unless its recorder is free to declare it one. */
    private void addKnown(Exchange exchange, Builder builder) {
        boolean isSpread = exchange.isOk()
                && exchange.revision() == 0
                && (exchange.f().equals("members")
                        || (builder.family == OperationFamily.LISTINGS && header.namesStore()));
        var begin = new Instruction.Begin(exchange.invoked().index());
        var translator = new OperationTranslator(header, fields, exchange);
        Instruction instruction = translator.instruction(isSpread ? begin : null);
        if (instruction == null) return;
        boolean serializable =
                exchange.request().path("serializable").asBoolean() && !instruction.contains(Instruction::writes);
        if (isSpread) {
            builder.addTwo(begin, instruction, serializable);
        } else if (exchange.isOk() && exchange.f().equals("compact")) {
            builder.addTwo(Instruction.of(instruction, begin), new RevisionInstructions.AfterCompaction(begin), false);
        } else if (builder.refusal == null
                && (exchange.f().equals("election-campaign") || exchange.f().equals("service-lock"))) {
            builder.addWait(Instruction.of(instruction, begin), translator.endOfWait(begin));
        } else {
            builder.add(instruction, serializable);
        }
    }

    /** Adds the operations of one exchange. */
    private final class Builder {
        private final Exchange exchange;
        private final OperationFamily family;
        private final @Nullable String refusal;
        private final Outcome outcome;

        Builder(Exchange exchange, OperationFamily family, boolean isRefused) {
            this.exchange = exchange;
            this.family = family;
            refusal = isRefused ? exchange.error() : null;
            outcome = exchange.isOk() || isRefused
                    ? Outcome.ANSWERED
                    : exchange.hasFailed() ? Outcome.FAILED : Outcome.INDETERMINATE;
        }

        /** A request that changes nothing matters only if it has a response. */
        void add(Instruction instruction, boolean serializable) {
            if (outcome == Outcome.ANSWERED || instruction.contains(Instruction::writes)) {
                add(exchange.invoked().index(), exchange.revision(), serializable, instruction);
            }
        }

        void addTwo(Instruction first, Instruction second, boolean serializable) {
            add(exchange.invoked().index(), 0, serializable, first);
            add(Exchange.moment(exchange.completion()).index(), exchange.revision(), serializable, second);
        }

        /**
         * A campaign has the revision of its entry, and a lock that of its last read. A call that has no second line
         * names its second step by the negative of its index.
         */
        void addWait(Instruction entry, Instruction end) {
            boolean isLock = exchange.f().equals("service-lock");
            long index = exchange.invoked().index();
            add(index, isLock ? 0 : exchange.revision(), false, entry);
            add(
                    exchange.completion().isMissingNode()
                            ? -index
                            : Exchange.moment(exchange.completion()).index(),
                    isLock ? exchange.revision() : 0,
                    false,
                    end);
        }

        private void add(long id, long revision, boolean serializable, Instruction instruction) {
            Moment completed = outcome == Outcome.INDETERMINATE ? Moment.NEVER : Exchange.moment(exchange.completion());
            operations.add(new RecordedOperation(
                    id,
                    fields.key(exchange.invocation(), "process"),
                    fields.name(exchange.f()),
                    family,
                    outcome,
                    exchange.invoked(),
                    completed,
                    revision,
                    serializable,
                    refusal,
                    instruction));
        }
    }
}
