package io.minos.checker.rule.durability;

import io.minos.checker.check.Check;
import io.minos.checker.check.Ruling;
import io.minos.checker.check.facts.FinalReads;
import io.minos.checker.check.facts.FinalValues;
import io.minos.checker.check.facts.ForeignWrites;
import io.minos.checker.check.facts.Lists;
import io.minos.checker.check.facts.Told;
import io.minos.checker.history.Action;
import io.minos.checker.history.F;
import io.minos.checker.history.History;
import io.minos.checker.history.Kv;
import io.minos.checker.history.Operation;
import io.minos.checker.history.Quantity;
import io.minos.checker.history.index.EventIndex;
import io.minos.checker.history.index.PlayedRound;
import io.minos.checker.history.index.RunHeader;
import io.minos.checker.linear.Budget;
import io.minos.checker.rule.weak.FinalAgreement;
import io.minos.checker.verdict.Anomaly;
import io.minos.checker.verdict.CheckResult;
import io.minos.checker.verdict.Impossible;
import java.time.Duration;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * After heal all members hold the same keys at one revision, compared by each node's last serializable final read of each
 * prefix; and list the same members, alarms and leases.
 */
public final class Convergence implements Check {
    /** Why the check is skipped in a cluster of one. */
    public static final String ONE_MEMBER = "there is one member, and no other to compare it with";

    private static final Duration CATCH_UP_BOUND = Duration.ofSeconds(10);

    private final long catchUpNanos;

    public Convergence() {
        this(CATCH_UP_BOUND);
    }

    /** @param catchUp how long after all faults were healed a member may be behind the others */
    public Convergence(Duration catchUp) {
        this.catchUpNanos = catchUp.toNanos();
    }

    @Override
    public String name() {
        return "convergence";
    }

    @Override
    public boolean concerns(History history) {
        return FinalReads.areDue(history) || comparesSettledReads(history);
    }

    @Override
    public Optional<String> skipReason(History history) {
        if (comparesSettledReads(history)) return Optional.empty();
        boolean alone = EventIndex.of(history).header().nodes().size() <= 1 && lastReads(history).values().stream().allMatch(byNode -> byNode.size() <= 1);
        if (alone) return Optional.of(ONE_MEMBER);
        // A prefix without keys gives nothing to compare, whichever nodes answered.
        List<Map<String, Operation>> reads = lastReads(history).values().stream().filter(byNode -> byNode.values().stream()
                .anyMatch(read -> read.redirected() || !kvs(read).isEmpty())).toList();
        boolean oneAnswered = !reads.isEmpty() && reads.stream().allMatch(byNode -> ofDistinctNodes(byNode).size() == 1)
                && reads.stream().flatMap(byNode -> byNode.values().stream()).anyMatch(Operation::redirected);
        return oneAnswered ? Optional.of("one node answered all final reads, so there was nothing to compare it with") : Optional.empty();
    }

    @Override
    public CheckResult check(History history, Budget budget) {
        Ruling ruling = new Ruling(name(), "After all faults are healed, all members hold the same keys, values and revisions, and list the same members, alarms and leases.", history);
        if (comparesSettledReads(history)) return compareSettledReads(FinalValues.of(history), ruling);
        Map<String, Map<String, Operation>> reads = lastReads(history);
        Set<String> nodes = new TreeSet<>();
        nodes.addAll(EventIndex.of(history).header().nodes());
        reads.values().forEach(byNode -> nodes.addAll(byNode.keySet()));
        long healed = EventIndex.of(history).allHealedNanos();
        Set<String> compared = new HashSet<>();
        Set<String> answering = new TreeSet<>();
        for (Map.Entry<String, Map<String, Operation>> entry : reads.entrySet()) {
            for (String node : nodes) {
                if (!entry.getValue().containsKey(node)) ruling.doubt("no final read of " + node + (entry.getKey().isEmpty() ? "" : " for " + entry.getKey() + "*"));
            }
            compared.addAll(compare(ofDistinctNodes(entry.getValue()), history, healed, ruling));
            entry.getValue().values().forEach(read -> answering.add(read.answeredBy()));
        }
        List<String> lists = new Lists(history, ruling).compare(nodes, healed, catchUpNanos);
        long calms = agreementsInCalms(history, ruling);
        ruling.fact("nodes", nodes.size());
        ruling.fact("keysCompared", compared.size());
        if (!lists.isEmpty()) ruling.fact("listsCompared", lists);
        if (reads.isEmpty()) ruling.doubt("no member's own state was read in the end");
        else if (nodes.size() > 1 && compared.isEmpty() && skipReason(history).isEmpty()) ruling.doubt("the final reads show no keys to compare");
        if (RunHeader.hasClientRouting(history)) {
            return ruling.result("the clients of all nodes read the same " + Quantity.of(compared.size(), "key")
                    + "; requests are routed, so the members' own copies were not compared");
        }
        nodes.removeAll(answering);
        String copies = history.run().path(RunHeader.HIDDEN_COPIES).asBoolean()
                ? ", which a member may have read from another" : "";
        String earlier = calms == 0 ? "" : ", and agreed in " + Quantity.of(calms, "calm") + " before";
        String unseen = nodes.isEmpty() ? earlier : "; not compared, since other nodes answered for them: " + String.join(", ", nodes);
        return ruling.result(answering.size() == 1 ? "there is one member's state, and nothing to compare it with"
                : answering.size() + " members agree on " + Quantity.of(compared.size(), "key") + copies + unseen);
    }

    /** A difference in a calm ends the faults, so that the final reads prove it. If they do not, it is no pass. */
    private static long agreementsInCalms(History history, Ruling ruling) {
        List<PlayedRound> rounds = PlayedRound.of(history);
        for (PlayedRound round : rounds) {
            if (!round.difference().isEmpty() && !ruling.hasAnomalies()) {
                ruling.suspect(round.difference() + ", " + (round.endedNanos() - round.healedNanos()) / 1_000_000_000
                        + " s after the faults were healed");
            }
        }
        return rounds.stream().filter(round -> round.comparedKeys() > 0).count();
    }

    private static boolean comparesSettledReads(History history) {
        return !FinalReads.areDue(history) && !FinalValues.of(history).keysReadTwice().isEmpty();
    }

    private static CheckResult compareSettledReads(FinalValues finals, Ruling ruling) {
        List<String> keys = finals.keysReadTwice();
        keys.forEach(key -> FinalAgreement.judge(key, finals.of(key), read -> true, ruling));
        ruling.fact("keysCompared", keys.size());
        return ruling.result("the reads after the settling time agree on " + Quantity.of(keys.size(), "key"));
    }

    /** Returns the latest of these reads for each node that answered one. A redirected read shows the leader's state. */
    private static List<Operation> ofDistinctNodes(Map<String, Operation> byNodeAsked) {
        Map<String, Operation> byAnswering = new TreeMap<>();
        byNodeAsked.values().forEach(read -> byAnswering.merge(read.answeredBy(), read, (one, other) -> one.index() > other.index() ? one : other));
        return List.copyOf(byAnswering.values());
    }

    /** By prefix, then by node. */
    private static Map<String, Map<String, Operation>> lastReads(History history) {
        Map<String, Map<String, Operation>> reads = new TreeMap<>();
        for (Operation operation : history.operations(Action.Range.class)) {
            if (!operation.f().equals(F.FINAL_READ) || !operation.ok() || operation.node() == null) continue;
            Action.Range range = (Action.Range) operation.action();
            if (range.serializable() && range.kvs() != null) reads.computeIfAbsent(range.prefix(), absent -> new TreeMap<>()).put(operation.node(), operation);
        }
        return reads;
    }

    /** Returns the keys that were compared. */
    private Set<String> compare(List<Operation> reads, History history, long healed, Ruling ruling) {
        boolean shared = ForeignWrites.isShared(history.run());
        Operation newest = reads.stream().max(Comparator.comparingLong(Operation::revision)).orElseThrow();
        Set<String> compared = new HashSet<>();
        for (Operation read : reads) {
            if (read == newest) continue;
            if (read.revision() == newest.revision()) compared.addAll(equal(newest, read, ruling));
            else if (shared && kvs(newest).values().stream().allMatch(kv -> kv.mod() <= read.revision())) compared.addAll(contains(read, newest, ruling));
            else behind(newest, read, Told.of(history), healed, ruling);
        }
        return compared;
    }

    private static Map<String, Kv> kvs(Operation read) {
        Map<String, Kv> kvs = new TreeMap<>();
        Objects.requireNonNull(((Action.Range) read.action()).kvs()).forEach(kv -> kvs.put(kv.key(), kv));
        return kvs;
    }

    private static Collection<String> equal(Operation one, Operation other, Ruling ruling) {
        List<Kv> same = Objects.requireNonNull(((Action.Range) one.action()).kvs());
        if (same.equals(((Action.Range) other.action()).kvs())) return same.stream().map(Kv::key).toList();
        Map<String, Kv> left = kvs(one);
        Map<String, Kv> right = kvs(other);
        Set<String> keys = new TreeSet<>(left.keySet());
        keys.addAll(right.keySet());
        for (String key : keys) {
            if (!Objects.equals(left.get(key), right.get(key))) differ(one, other, key, left.get(key), right.get(key), ruling);
        }
        return keys;
    }

    /** Others have made revisions since; what both reads are of must be in both. What the newer one lacks may have been deleted in between. */
    private static Set<String> contains(Operation older, Operation newer, Ruling ruling) {
        Map<String, Kv> there = kvs(older);
        Map<String, Kv> due = kvs(newer);
        for (Kv kv : due.values()) {
            if (!kv.equals(there.get(kv.key()))) differ(newer, older, kv.key(), kv, there.get(kv.key()), ruling);
        }
        return due.keySet();
    }

    private static void differ(Operation one, Operation other, String key, @Nullable Kv left, @Nullable Kv right, Ruling ruling) {
        ruling.anomaly(new Anomaly("diverged", (one.revision() == 0 ? "In the end " : "At revision " + one.revision() + " ") + one.answeredBy() + " and " + other.answeredBy() + " differ on " + key + ": " + words(left) + " and " + words(right) + ".", key,
                sorted(one, other), List.of(one.describe() + ": " + words(left) + ".", other.describe() + ": " + words(right) + "."))
                .at(one.answeredBy(), other.answeredBy()));
    }

    private static List<Long> sorted(Operation one, Operation other) {
        return Stream.of(one.index(), other.index()).distinct().sorted().toList();
    }

    private static String words(@Nullable Kv kv) {
        return kv == null ? "missing" : kv.version() == 0 ? kv.toString() : kv + " created at " + kv.create() + ", version " + kv.version();
    }

    /** Behind is lawful for a while; what both hold of the same revision must be equal at any time. */
    private void behind(Operation newest, Operation read, Told told, long healed, Ruling ruling) {
        Map<String, Kv> newer = kvs(newest);
        for (Kv kv : kvs(read).values()) {
            Kv same = newer.get(kv.key());
            if (same != null && same.mod() == kv.mod() && !same.equals(kv)) differ(newest, read, kv.key(), same, kv, ruling);
        }
        long since = healed == Long.MAX_VALUE ? 0 : read.invokedNanos() - healed;
        String summary = read.answeredBy() + " was at revision " + read.revision() + " when " + newest.answeredBy() + " was at " + newest.revision();
        boolean wasAhead = newest.completedNanos() < read.invokedNanos() || read.invokedNanos() - told.exceededNanos(read.revision()) > catchUpNanos;
        if (healed != Long.MAX_VALUE && since > catchUpNanos && wasAhead) {
            String when = healed == 0 ? "although no fault was injected" : since / 1_000_000_000 + " s after the last fault was healed";
            ruling.anomaly(new Anomaly("behind", "The members ended at different revisions: " + summary + ", " + when + ".", null, sorted(newest, read),
                    List.of(newest.describe() + ".", read.describe() + "."))
                    .with(new Impossible(read.index(), null, "revision " + newest.revision())).at(read.answeredBy()));
        } else {
            ruling.doubt(summary + ", so they could not be compared");
        }
    }
}
