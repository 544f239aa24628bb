package io.minos.checker.measure.evidence;

import io.minos.checker.check.Check;
import io.minos.checker.check.Guarantees;
import io.minos.checker.check.Ruling;
import io.minos.checker.check.facts.Changes;
import io.minos.checker.check.facts.FinalReads;
import io.minos.checker.check.facts.Keys;
import io.minos.checker.check.facts.Workloads;
import io.minos.checker.history.Action;
import io.minos.checker.history.ApiCall;
import io.minos.checker.history.AuthCall;
import io.minos.checker.history.F;
import io.minos.checker.history.History;
import io.minos.checker.history.Kv;
import io.minos.checker.history.ObjectAction;
import io.minos.checker.history.Operation;
import io.minos.checker.history.Quantity;
import io.minos.checker.history.index.EventIndex;
import io.minos.checker.history.index.RunHeader;
import io.minos.checker.linear.Budget;
import io.minos.checker.model.Phenomenon;
import io.minos.checker.rule.etcd.ApiErrors;
import io.minos.checker.rule.etcd.AuthErrors;
import io.minos.checker.verdict.CheckResult;
import io.minos.checker.verdict.Verdict;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.NavigableSet;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Stream;

/**
 * A run that saw too little proves nothing. Only the requests of the load count: each workload needs answered reads and
 * writes, no kind of request may always fail, the load must meet the faults, and each node must answer a final read of all
 * that was changed.
 */
public final class EnoughEvidence implements Check {
    public static final String NAME = "evidence";
    /** The field of the run event that maps the key prefix of each planned workload to the workload's kind. */
    public static final String WORKLOADS = "workloadPrefixes";
    /** A few requests of a rare kind may all meet a fault by chance. */
    private static final int UNANSWERED_MAX = 9;
    /** So many comparisons do not all fail by chance. */
    private static final int REFUSED_MIN = 40;
    private static final Set<String> CONDITIONAL = Set.of(F.CAS, F.GUARDED_TXN);

    @Override
    public String name() {
        return NAME;
    }

    @Override
    public CheckResult check(History history, Budget budget) {
        Ruling ruling = new Ruling(name(), "The run has enough evidence for a verdict: completed reads and writes of every workload, during the faults and after them, and a final read of all changed keys from every node.", history);
        if (RunHeader.hasOnlyTestCommands(history)) {
            if (FinalReads.areDue(history)) finalReads(history, ruling);
            return ruling.result("test commands were the only load, so the other checks saw only Minos's own probes");
        }
        LoadRequests load = LoadRequests.of(history);
        long ok = requests(history, load, ruling);
        uncheckable(history, load.all(), ruling);
        ShapeEvidence.check(history, ruling);
        String duringFaults = new FaultCoverage(history, load.all(), ruling).check();
        boolean readInTheEnd = FinalReads.areDue(history);
        if (readInTheEnd) finalReads(history, ruling);
        ruling.fact("answered", ok);
        ruling.proved();
        return ruling.result(Quantity.of(ok, "answered operation") + " of the load" + duringFaults + (readInTheEnd ? ", and final reads of all changes " + readers(history) : ""));
    }

    private static String readers(History history) {
        if (RunHeader.hasClientRouting(history)) return "through a client that routes them";
        Set<String> silent = new TreeSet<>(EventIndex.of(history).header().nodes());
        history.operations(Action.Range.class).stream().filter(read -> read.ok() && read.f().equals(F.FINAL_READ))
                .forEach(read -> silent.remove(String.valueOf(read.answeredBy())));
        return silent.isEmpty() ? "from every node" : "from other nodes in place of " + String.join(", ", silent);
    }

    /** Returns which of the responses that this check demands a load still lacks, while it is going on. */
    public static Optional<String> lackInLoad(History soFar) {
        Ruling ruling = new Ruling(NAME, "", soFar);
        requests(soFar, LoadRequests.of(soFar), ruling);
        return Optional.of(ruling.result("")).filter(result -> result.verdict() != Verdict.VALID)
                .map(CheckResult::reason);
    }

    /** Returns how many requests succeeded. */
    private static long requests(History history, LoadRequests load, Ruling ruling) {
        long ok = load.all().stream().filter(Operation::ok).count();
        if (ok == 0) ruling.doubt("no operation was answered");
        else if (load.all().stream().noneMatch(LoadRequests::wrote)) ruling.doubt("no write succeeded");
        byKeys(history, load.all(), ruling);
        load.byWorkload().forEach((workload, requests) -> planned(workload, requests, ruling));
        byKind("", load.all(), ruling);
        return ok;
    }

    /** Registers, sets and transactions are known by what is done to their keys, also in a history that names no workloads. */
    private static void byKeys(History history, List<Operation> load, Ruling ruling) {
        Keys registers = Workloads.of(history).registers().keys();
        List<Operation> ofRegisters = load.stream().filter(operation -> operation.action() instanceof Action.OfKey one && registers.contains(one.key())).toList();
        if (!ofRegisters.isEmpty()) {
            need("register read", ofRegisters.stream().filter(operation -> operation.action() instanceof Action.Read), ruling);
            need("register change", ofRegisters.stream().filter(LoadRequests::wrote), ruling);
            observed("register", Workloads.of(history).registers(), ruling);
        }
        if (load.stream().anyMatch(operation -> operation.f().equals(F.ADD))) {
            need("set add", load.stream().filter(operation -> operation.f().equals(F.ADD)), ruling);
            need("set read", load.stream().filter(operation -> operation.f().equals(F.MEMBERS)), ruling);
        }
        List<Operation> txns = load.stream().filter(operation -> operation.action() instanceof Action.Txn).toList();
        if (!txns.isEmpty()) {
            need("writing txn", txns.stream().filter(LoadRequests::wrote), ruling);
            need("reading txn", txns.stream().filter(LoadRequests::read), ruling);
            observed("transaction", Workloads.of(history).txns(), ruling);
        }
    }

    /** No workload sends these requests under weaker guarantees, but a user's own client may. */
    private static void uncheckable(History history, List<Operation> load, Ruling ruling) {
        Guarantees guarantees = Guarantees.of(history);
        if (guarantees.isStrictlySerializable()) return;
        if (!guarantees.isolation().forbids(Phenomenon.LOST_UPDATE)
                && load.stream().anyMatch(operation -> operation.f().equals(F.TRANSFER))) {
            ruling.doubt("transfers cannot be checked at an isolation level that allows lost updates");
        }
        if (guarantees.reads() == Guarantees.Reads.EVENTUAL || history.run().has(WORKLOADS)) return;
        Workloads.of(history).txns().operations().stream()
                .filter(read -> read.ok() && !read.action().serializable() && !read.f().equals(F.FINAL_READ))
                .filter(read -> read.action() instanceof Action.Read || read.action() instanceof Action.Range)
                .findFirst().ifPresent(read -> ruling.doubt("#" + read.index() + " reads a key of transactions outside"
                        + " a transaction, which cannot be checked below strict serializability"));
    }

    /** A store that acknowledges writes and drops them is only found by a response that depends on one. */
    private static void observed(String what, Workloads.Workload workload, Ruling ruling) {
        List<Kv> shown = new ArrayList<>();
        long writes = 0;
        for (Operation operation : workload.operations()) {
            if (!operation.ok()) continue;
            Changes.shown(operation, shown::add);
            if (shown.stream().anyMatch(kv -> workload.keys().contains(kv.key()))) return;
            shown.clear();
            if (!LoadRequests.wrote(operation)) continue;
            if (operation.action() instanceof Action.Cas cas && cas.expect() != null) return;
            writes++;
        }
        if (writes > 0) ruling.doubt("no response shows a written value, of " + Quantity.of(writes, what + " write"));
    }

    private static void need(String what, Stream<Operation> operations, Ruling ruling) {
        long answered = operations.filter(Operation::ok).count();
        ruling.fact(what + "s answered", answered);
        if (answered == 0) ruling.doubt("no " + what + " was answered");
    }

    private static void planned(String workload, List<Operation> requests, Ruling ruling) {
        if (requests.stream().noneMatch(LoadRequests::wrote)) ruling.doubt("no write of the workload " + workload + " succeeded");
        else if (requests.stream().noneMatch(LoadRequests::read)) ruling.doubt("no read of the workload " + workload + " was answered");
        byKind(" of the workload " + workload, requests, ruling);
    }

    private static void byKind(String whose, List<Operation> requests, Ruling ruling) {
        Map<String, List<Operation>> byKind = new TreeMap<>();
        for (Operation request : requests) {
            byKind.computeIfAbsent(request.action().serializable() ? "serializable " + request.f() : request.f(), absent -> new ArrayList<>()).add(request);
        }
        byKind.forEach((kind, sent) -> {
            conditionalWrites(kind + " requests" + whose, sent, ruling);
            if (sent.size() <= UNANSWERED_MAX || sent.stream().anyMatch(EnoughEvidence::isAnswered)) return;
            String error = sent.get(sent.size() - 1).errorInWords();
            ruling.doubt("none of " + sent.size() + " " + kind + " requests" + whose + " was answered" + (error == null ? "" : " (last error: " + error + ")"));
        });
    }

    /** Failed comparisons are responses, and must not hide that every request whose comparison held ended in an error. */
    private static void conditionalWrites(String what, List<Operation> sent, Ruling ruling) {
        List<Operation> conditional = sent.stream().filter(EnoughEvidence::isConditional).toList();
        if (conditional.stream().anyMatch(EnoughEvidence::heldAndWrote) || areFewOfUsers(conditional)) return;
        long errors = conditional.stream().filter(request -> !request.ok() && !isRefusal(request)).count();
        if (errors > UNANSWERED_MAX && errors < conditional.size()) {
            ruling.doubt("none of " + conditional.size() + " " + what + " wrote"
                    + (sent.get(0).action() instanceof ApiCall ? " after a comparison that held" : "") + ", and " + errors + " ended in an error");
        } else if (conditional.stream().filter(request -> request.ok() && !(request.action() instanceof ApiCall)).count() >= REFUSED_MIN) {
            ruling.doubt("none of " + conditional.size() + " " + what + " wrote, because every comparison failed");
        }
    }

    /** The users of the workload auth are denied most transactions, and the few others may all fail their comparisons. */
    private static boolean areFewOfUsers(List<Operation> conditional) {
        return conditional.stream().allMatch(request -> request.action() instanceof ApiCall call && call.as() != null)
                && conditional.stream().filter(Operation::ok).count() < REFUSED_MIN;
    }

    private static boolean isConditional(Operation request) {
        return request.action() instanceof ApiCall call ? !call.request().path("compare").isEmpty() && !call.readOnly()
                : CONDITIONAL.contains(request.f());
    }

    /** One of etcd's transactions can also write when its comparison fails. */
    private static boolean heldAndWrote(Operation request) {
        return LoadRequests.wrote(request) && (!(request.action() instanceof ApiCall call)
                || call.response() != null && call.response().path("succeeded").asBoolean());
    }

    /** The workloads api and auth send some requests that the store must refuse. */
    private static boolean isRefusal(Operation request) {
        return request.action() instanceof ApiCall && request.error() != null
                && (ApiErrors.contains(request.error()) || AuthErrors.contains(request.error()));
    }

    /** The users of the workload auth lack rights on purpose, so to them a denial is an answer, which its check judges. */
    private static boolean isAnswered(Operation request) {
        boolean ofUser = request.action() instanceof AuthCall || request.action() instanceof ApiCall call && call.as() != null;
        return request.ok() || ofUser && "permission-denied".equals(request.error());
    }

    /** Only what was read in the end can be seen to be lost: every node must have answered for every key that was changed. */
    private static void finalReads(History history, Ruling ruling) {
        List<Operation> asked = history.operations(Action.Range.class).stream().filter(operation -> operation.f().equals(F.FINAL_READ)).toList();
        List<Operation> answered = asked.stream().filter(Operation::ok).toList();
        if (answered.isEmpty()) {
            ruling.doubt("no final read was answered");
            return;
        }
        Set<String> nodes = new TreeSet<>();
        nodes.addAll(EventIndex.of(history).header().nodes());
        for (String node : List.copyOf(nodes)) {
            if (answered.stream().anyMatch(read -> node.equals(read.node()))) continue;
            ruling.doubt("no final read of " + node + " was answered");
            nodes.remove(node);
        }
        areas(history, asked).forEach((area, keys) -> finalReads(area, answered.stream().filter(read -> covers(read, keys)).toList(), nodes, ruling));
    }

    private static void finalReads(String area, List<Operation> reads, Set<String> nodes, Ruling ruling) {
        if (reads.isEmpty()) {
            ruling.doubt("no final read of " + area + " was answered");
            return;
        }
        Set<String> unread = new TreeSet<>(nodes);
        reads.forEach(read -> unread.remove(String.valueOf(read.node())));
        unread.forEach(node -> ruling.doubt("no final read of " + area + " was answered by " + node));
    }

    /** The keys with acknowledged changes, by the longest prefix that a final read asked for; a key nobody asked for stands for itself. */
    private static Map<String, NavigableSet<String>> areas(History history, List<Operation> asked) {
        Set<String> prefixes = new TreeSet<>();
        for (Operation read : asked) if (read.action() instanceof Action.Range range) prefixes.add(range.prefix());
        Map<String, NavigableSet<String>> areas = new TreeMap<>();
        Stream<String> keys = Changes.of(history).stream().filter(change -> change.operation().ok())
                .map(Changes.Change::key);
        Stream.concat(keys, changedObjects(history)).distinct()
                .forEach(key -> areas.computeIfAbsent(area(key, prefixes), absent -> new TreeSet<>()).add(key));
        return areas;
    }

    /** Final reads show lists, counters and accounts as keys. A custom workload's check covers its own objects. */
    private static Stream<String> changedObjects(History history) {
        if (!WorkloadAnswers.areAwaited(history.run())) return Stream.empty();
        return history.operations(ObjectAction.class).stream().filter(LoadRequests::wrote)
                .flatMap(operation -> operation.effects().keys().stream());
    }

    private static String area(String key, Set<String> prefixes) {
        String longest = null;
        for (String prefix : prefixes) if (key.startsWith(prefix) && (longest == null || prefix.length() > longest.length())) longest = prefix;
        if (longest == null) return "key " + key;
        return longest.isEmpty() ? "all keys" : longest + "*";
    }

    /** What lies between two keys with one prefix has it too. */
    private static boolean covers(Operation read, NavigableSet<String> keys) {
        return read.action() instanceof Action.Range range && keys.first().startsWith(range.prefix()) && keys.last().startsWith(range.prefix());
    }
}
