package io.minos.scenarios.bench.mutation;

import static io.minos.scenarios.bench.mutation.KeyValueRules.FAR;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.minos.checker.check.Guarantees;
import io.minos.checker.check.facts.ForeignWrites;
import io.minos.checker.history.Action;
import io.minos.checker.history.ApiCall;
import io.minos.checker.history.AuthCall;
import io.minos.checker.history.ElectionAction;
import io.minos.checker.history.Event;
import io.minos.checker.history.History;
import io.minos.checker.history.Operation;
import io.minos.checker.history.index.FaultTrait;
import io.minos.checker.model.Phenomenon;
import io.minos.checker.rule.revision.RevisionMonotonic;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.random.RandomGenerator;
import java.util.regex.Pattern;

/**
 * The mutations that no loss, repetition or delay of writes explains, and that must therefore stay INVALID whatever a
 * store guarantees. These are all impossible mutations, and numbers that are far off, less those that are listed here
 * with their explanation. A new field or edit thus survives until a check bounds it or this list explains it.
 */
final class InexcusableRules implements MutationRules {
    private static final List<String> NUMBERS_OF_KEY = List.of("mod_revision", "create_revision", "version", "lease");
    private static final String REVISIONS = "(Facts\\.revision|Message\\.revision|Kv\\.(create|mod|version)"
            + "|Campaign\\.rev|Try\\.create|Observed\\.revision)";
    private static final String REVISIONS_OF_CALLS = "KeyValue\\.(create_revision|mod_revision|version)";

    /** Patterns for a field and its edit. */
    private static final Pattern EXPLAINED = any(
            // A loss or a delay shows an older state, or none.
            "\\w+\\.(seen|prev|kvs|owner) (stale|missing|dropped)",
            "WatchEvent\\.prev phantom",
            "Kv\\.lease removed",
            "Balances\\.balances dropped",
            "KeepAlive\\.ttl gone",
            "Event\\.type dropped",
            "Disarm\\.disarmed dropped",
            "\\w+\\.(kvs|prev_kvs?) (cleared|dropped)",
            "KeyValue\\.(value|lease) cleared",
            "AuthCall\\.response \\w+ (dropped|type changed)",
            // In another state, a request has another outcome.
            "\\w+\\.(succeeded|deleted|entered|count|more) (flipped|to true|changed|cleared)",
            "Event\\.type ok to (login-failed|permission-.*|role-.*|user-.*)",
            "HashKv\\.hash .*",
            // Lost and repeated writes move revisions, versions and sums a little.
            REVISIONS + " (.1|stale|future|zero)",
            REVISIONS_OF_CALLS + " changed",
            "Balance\\.balance .1",
            // They also repeat and reorder elements and events, and move where a response is split.
            "(Elements\\.elements|Message\\.events|Observe\\.responses) (duplicated|dropped|swapped)",
            "Message\\.fragment cleared",
            // A new leader extends a lease, and a server may grant more time than was requested.
            "TimeToLive\\.ttl (.1|above the grant)",
            "LeaseGrantResponse\\.TTL changed",
            // No store guarantees these numbers, or only other responses can contradict them.
            "(Facts\\.raftTerm|Status\\.\\w+|HashKv\\.compactRevision) far (above|below)",
            "(Grant\\.granted|Message\\.watchId) far above",
            "LeaseGrantResponse\\.error changed");
    /** Another writer may have made any number of revisions, and compacted them. */
    private static final Pattern OF_REVISIONS = any(
            REVISIONS + " far.*",
            "\\w+\\.header far",
            "ApiCall\\.response (create_|mod_|version).*",
            "Message\\.compactRevision .1");

    private final KeyValueRules strict;

    InexcusableRules(History history) {
        strict = new KeyValueRules(history);
    }

    private static Pattern any(String... patterns) {
        return Pattern.compile(String.join("|", patterns));
    }

    @Override
    public Optional<Object> body(Event response, Operation operation) {
        return strict.body(response, operation);
    }

    @Override
    public List<HistoryMutation> mutations(FieldSite site, RandomGenerator random) {
        List<HistoryMutation> all = new ArrayList<>(strict.mutations(site, random));
        if (site.value() instanceof Long number && number != 0) {
            all.add(site.to("far above", number + FAR));
            all.add(site.to("far below", number - FAR));
        } else if (site.field().equals("ApiCall.response") && site.value() instanceof JsonNode response) {
            for (String field : NUMBERS_OF_KEY) {
                JsonNode copy = response.deepCopy();
                if (copy.findParent("mod_revision") instanceof ObjectNode kv) {
                    kv.put(field, kv.path(field).asLong() + FAR);
                    all.add(site.to(field + " far above", copy));
                }
            }
        }
        all.removeIf(mutation -> EXPLAINED.matcher(name(mutation)).matches());
        return all;
    }

    /** Returns the field with its edit. A field within etcd's messages has its name from etcd's schema. */
    private static String name(HistoryMutation mutation) {
        boolean ofSchema =
                mutation.field().equals("ApiCall.response") && !mutation.path().endsWith(".response");
        return (ofSchema ? mutation.path().substring(mutation.path().indexOf('.') + 1) : mutation.field()) + " "
                + mutation.edit();
    }

    /** Returns what mutations have in common that the same check should find. */
    static String kind(HistoryMutation mutation) {
        String f = mutation.path().split("\\.", 2)[0];
        return (ApiCall.NAMES.contains(f) ? "api" : f) + " " + name(mutation);
    }

    /** Returns whether the mutation stays impossible with all that this allowance explains besides. */
    static boolean isImpossible(HistoryMutation mutation, Allowance allowance, History history) {
        Guarantees guarantees = allowance.guarantees();
        if (!isPlanned(history.operation(mutation.operation()).orElseThrow().action(), guarantees)) {
            return false;
        }
        String name = name(mutation);
        boolean hasOtherWriter = allowance.has(FaultTrait.FILLS_DISK)
                || allowance.has(FaultTrait.RUNS_COMMAND)
                || ForeignWrites.of(history).mayHaveWritten(-1, mutation.line());
        boolean mayHaveGaps = !guarantees.hasLinearizableReads()
                || history.run().path(RevisionMonotonic.SPARSE).asBoolean();
        boolean maySkewClock = allowance.has(FaultTrait.SKEWS_CLOCK) || allowance.has(FaultTrait.RUNS_COMMAND);
        boolean mayReadAborted =
                !guarantees.hasLinearizableReads() && !guarantees.isolation().forbids(Phenomenon.G1A);
        return !(hasOtherWriter && OF_REVISIONS.matcher(name).matches())
                && !(mayReadAborted && kind(mutation).equals("txn Event.type ok to fail"))
                && !(mayHaveGaps && name.matches("(Facts|Message)\\.revision far.*"))
                && !(maySkewClock && name.startsWith("TimeToLive.ttl far"));
    }

    /** A run skips the workloads that presume more than its store guarantees, and says so. */
    private static boolean isPlanned(Action action, Guarantees guarantees) {
        if (action instanceof ApiCall || (action instanceof Action.Watch watch && watch.binary())) {
            return guarantees.isStrictlySerializable();
        }
        return guarantees.hasLinearizableReads() || !(action instanceof AuthCall || action instanceof ElectionAction);
    }
}
