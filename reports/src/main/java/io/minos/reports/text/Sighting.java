package io.minos.reports.text;

import io.minos.checker.verdict.Anomaly;
import io.minos.checker.verdict.Call;
import io.minos.checker.verdict.Judgement;
import io.minos.checker.verdict.Judgement.FaultRecord;
import io.minos.checker.verdict.Judgement.LeaderChange;
import io.minos.reports.plot.Units;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** What was seen of an anomaly, and under which fault, for somebody who does not know the history. */
public final class Sighting {
    private static final Pattern OPERATION = Pattern.compile("#(\\d{1,18})( process \\S+ on (\\S+):)?");
    private static final Pattern READ_OF_SUM = Pattern.compile("^#(\\d{1,18})(?= read -?\\d+ in )");
    private static final String RPC = " \\((Range|Put|DeleteRange|Txn|LeaseGrant|LeaseRevoke)\\)";
    private static final Pattern API_CALL = Pattern.compile("#\\d{1,18}" + RPC);
    private static final Pattern API_OPERATION = Pattern.compile("#(\\d{1,18})(?:" + RPC + ")?");
    /** Where the value is wrong, nobody needs to know more of the key than its revision. */
    private static final Set<String> BY_VALUE = Set.of("stale-read", "lost-write");

    private static final Pattern HISTORY_OF_KEY = Pattern.compile(", create \\d+(, version \\d+)?(?=\\))");
    private static final Pattern MILLIS = Pattern.compile("\\b(\\d{4,12}) ms\\b");
    private static final int SAYS_MAX = 70;

    private Sighting() {}

    /** The summary, with operations by what they said in place of their numbers. */
    public static String of(Anomaly anomaly) {
        Map<Long, Call> calls = anomaly.calls().stream()
                .collect(Collectors.toMap(Call::index, Function.identity(), (one, same) -> one));
        String summary =
                MILLIS.matcher(anomaly.summary()).replaceAll(found -> Units.millis(Long.parseLong(found.group(1))));
        if (anomaly.shape() != null && BY_VALUE.contains(anomaly.shape())) {
            summary = HISTORY_OF_KEY.matcher(summary).replaceAll("");
        }
        // The sentence has the number and the key already, which is all that the operation would add.
        summary = READ_OF_SUM
                .matcher(summary)
                .replaceFirst(found ->
                        Matcher.quoteReplacement(Optional.ofNullable(calls.get(Long.parseLong(found.group(1))))
                                .map(call -> call.node().isEmpty() ? "A client" : "A client of " + call.node())
                                .orElse(found.group())));
        if (API_CALL.matcher(summary).find()) {
            return byRpc(summary, calls);
        }
        return OPERATION
                .matcher(summary)
                .replaceAll(found -> Matcher.quoteReplacement(
                        found.group(2) != null
                                ? found.group(3) + ":"
                                : named(found.group(), calls.get(Long.parseLong(found.group(1))))));
    }

    /** The beginning of an API call says too little, and the whole is too long: it is named by its RPC and node. */
    private static String byRpc(String summary, Map<Long, Call> calls) {
        return API_OPERATION.matcher(summary).replaceAll(found -> {
            Call call = calls.get(Long.parseLong(found.group(1)));
            if (call == null) {
                return Matcher.quoteReplacement(found.group());
            }
            String rpc = found.group(2) == null ? call.says().split(" ", 2)[0] : found.group(2);
            String node = " on " + call.node();
            boolean saysNode = call.node().isEmpty()
                    || summary.startsWith(node, found.end())
                    || summary.startsWith(" was refused" + node, found.end());
            return Matcher.quoteReplacement((found.start() == 0 ? "A " : "a ") + rpc + (saysNode ? "" : node));
        });
    }

    private static String named(String number, @Nullable Call call) {
        if (call == null) {
            return number;
        }
        String says =
                call.says().length() <= SAYS_MAX ? call.says() : call.says().substring(0, SAYS_MAX - 1) + "…";
        return "“" + says + "”" + (call.node().isEmpty() ? "" : " on " + call.node());
    }

    /**
     * Returns one or two sentences on the faults around an anomaly. They name the latest fault however old it is, since
     * damage may show long after its cause, and the others that came between the anomaly's operations.
     *
     * @param firstNanos when its first operation was invoked
     * @param nanos when it was seen
     */
    public static String faults(Judgement judgement, long firstNanos, long nanos) {
        List<FaultRecord> before = judgement.faults().stream()
                .filter(fault -> mayMatter(fault) && fault.effectNanos() <= nanos)
                .sorted(Comparator.comparingLong(FaultRecord::effectNanos))
                .toList();
        if (before.isEmpty()) {
            return judgement.injectedFaults().stream().anyMatch(fault -> fault.effectNanos() <= nanos)
                    ? "No fault had shown an effect by then."
                    : "No fault had been injected by then.";
        }
        FaultRecord latest = before.get(before.size() - 1);
        String sentence = "This was " + Units.duration(nanos - latest.effectNanos()) + " after "
                + hit(latest, judgement.availability().leaderChanges()) + ".";
        List<String> others = before.stream()
                .filter(fault -> fault != latest && (fault.healedNanos() == null || fault.healedNanos() >= firstNanos))
                .map(FaultRecord::kind)
                .distinct()
                .toList();
        return others.isEmpty()
                ? sentence
                : sentence + " Other faults were in force between the first and the last operation involved: "
                        + String.join(", ", others) + ".";
    }

    /** Returns a clause such as "n2, the leader, was killed". */
    public static String hit(Judgement judgement, FaultRecord fault) {
        return hit(fault, judgement.availability().leaderChanges());
    }

    private static String hit(FaultRecord fault, List<LeaderChange> leaders) {
        String leader = leaders.stream()
                .filter(change -> change.timeNanos() <= fault.effectNanos())
                .reduce((before, after) -> after)
                .map(LeaderChange::node)
                .orElse("");
        String targets = String.join(", ", fault.target());
        return (targets.isEmpty() ? "the cluster" : targets.equals(leader) ? targets + ", the leader," : targets) + " "
                + deed(fault);
    }

    /** {@code n2 is paused}, {@code n1, n2 were paused}. */
    private static String deed(FaultRecord fault) {
        String verb = fault.target().size() > 1 ? "were " : "was ";
        if (!fault.effective() && "start".equals(fault.parameters().get("during"))) {
            return verb + "the target of " + fault.kind() + ", which kills a node to trace its start";
        } else if (!fault.effective()) {
            return verb + "the target of " + fault.kind();
        }
        return verb
                + switch (fault.kind()) {
                    case "kill" -> "killed";
                    case "pause" -> "paused";
                    case "partition" ->
                        fault.parameters().containsKey("groups")
                                        || fault.parameters().containsKey("links")
                                ? "hit by a partition"
                                : "cut off from the others";
                    case "partition-one-way" -> "cut off in one direction";
                    case "client-partition" -> "cut off from clients";
                    case "power-cut" -> "cut off from power";
                    case "wipe" -> "wiped";
                    case "rolling-restart" -> "shut down and restarted";
                    case "latency" -> "slowed by network latency";
                    case "clog" -> "stalled by held-back traffic";
                    case "flapping" -> "cut off again and again";
                    case "reset", "client-reset" -> "hit by connection resets";
                    case "disk-full" -> "left without disk space";
                    case "disk-error" -> "hit by disk errors";
                    case "io-point" -> atCall(fault);
                    default -> "hit by the fault " + fault.kind();
                };
    }

    private static String atCall(FaultRecord fault) {
        String call = " at a call of " + fault.parameters().getOrDefault("call", "the file system");
        return switch (String.valueOf(fault.parameters().getOrDefault("action", "kill"))) {
            case "kill" -> "killed" + call;
            case "power-cut", "torn-write" -> "cut off from power" + call;
            case "record" -> "traced";
            default -> "hit by the fault io-point" + call;
        };
    }

    /**
     * Returns false for a fault that was healed without evidence of an effect, which only distracts from a violation.
     * One that traces a start has killed its node all the same.
     */
    public static boolean mayMatter(FaultRecord fault) {
        return !fault.neverInjected()
                && (fault.effective()
                        || fault.healedNanos() == null
                        || "start".equals(fault.parameters().get("during")));
    }
}
