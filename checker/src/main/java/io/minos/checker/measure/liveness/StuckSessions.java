package io.minos.checker.measure.liveness;

import io.minos.checker.check.Ruling;
import io.minos.checker.check.facts.Calm;
import io.minos.checker.check.facts.ServiceErrors;
import io.minos.checker.history.Action;
import io.minos.checker.history.AuthCall;
import io.minos.checker.history.History;
import io.minos.checker.history.LeaseAction;
import io.minos.checker.history.Operation;
import io.minos.checker.history.Sorted;
import io.minos.checker.verdict.AnomalyKind;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Finds a kind of refusal after which a client's connection or stream answers no more. Each case looks like any
 * timeout, and the client then reconnects. The proof is that it happens nearly every time, while the node serves other
 * clients, and while such requests are otherwise answered.
 */
final class StuckSessions {
    private static final AnomalyKind STUCK = new AnomalyKind(
            "stuck-session",
            "Stuck session",
            "a connection or stream answers no request after a refusal",
            "A refusal leaves the client's connection or stream usable.");
    private static final int CASES_MIN = 5;
    /** A client may have reconnected between its two requests, so a few answers do not disprove it. */
    private static final int ODDS_MIN = 3;
    /** The names that clients give to errors which no server has sent. */
    private static final Pattern OF_CONNECTION =
            Pattern.compile("connect|not-sent|no-free-client|answer-cut|no-responders");

    /** Which of a client's requests follow each other. */
    private enum Channel {
        CONNECTION,
        KEEP_ALIVES,
        WATCH_PROBE
    }

    private record Session(String process, @Nullable String node, Channel channel) {}

    /** @param refusal empty for the requests that follow none */
    private record Cause(Channel channel, String refusal) {}

    private record Sequel(Operation before, Operation request) {}

    private StuckSessions() {}

    static void check(History history, Ruling ruling) {
        Map<Session, Operation> last = new HashMap<>();
        Map<Cause, Integer> answered = new HashMap<>();
        Map<Cause, List<Sequel>> ignored = new LinkedHashMap<>();
        for (Operation request : history.operations()) {
            if (request.node() == null || request.action() instanceof Action.Watch) continue;
            Channel channel = channel(request.action());
            Operation previous = last.put(new Session(request.process(), request.node(), channel), request);
            // A probe repeats its own request after a refusal.
            Operation before = channel == Channel.WATCH_PROBE ? request : previous;
            Cause cause = new Cause(channel, before == null ? "" : refusal(before, channel));
            if (!Calm.of(history).surrounds(request, Duration.ZERO)) continue;
            if (!isUnanswered(request)) {
                answered.merge(cause, 1, Integer::sum);
            } else if (before != null
                    && (ServiceErrors.UNANSWERED_REPEAT.equals(request.error())
                            || servedOthers(history.operations(), request))) {
                ignored.computeIfAbsent(cause, absent -> new ArrayList<>()).add(new Sequel(before, request));
            }
        }
        ignored.forEach((cause, cases) -> {
            Cause none = new Cause(cause.channel(), "");
            int exceptions = answered.getOrDefault(cause, 0);
            if (cases.size() >= Math.max(CASES_MIN, ODDS_MIN * exceptions)
                    && !cause.equals(none)
                    && answered.getOrDefault(none, 0)
                            >= ODDS_MIN * ignored.getOrDefault(none, List.of()).size()) {
                Sequel first = cases.get(0);
                ruling.anomaly(
                        STUCK,
                        "After " + cause.refusal() + ", the client's next request got no response "
                                + cases.size() + " of " + (cases.size() + exceptions)
                                + " times, while its node served other clients.",
                        null,
                        Stream.of(first.before(), first.request()).distinct().toArray(Operation[]::new));
            }
        });
    }

    private static Channel channel(Action request) {
        if (request instanceof AuthCall call && call.rpc().equals("Watch")) return Channel.WATCH_PROBE;
        return request instanceof LeaseAction.KeepAlive ? Channel.KEEP_ALIVES : Channel.CONNECTION;
    }

    private static String refusal(Operation request, Channel channel) {
        if (request.action() instanceof LeaseAction.KeepAlive alive && alive.ttl() != null && alive.ttl() == 0) {
            return "a keep-alive of a missing lease";
        }
        if (!request.failed()
                || request.error() == null
                || ServiceErrors.isOutage(request)
                || OF_CONNECTION.matcher(request.error()).find()) {
            return "";
        }
        return channel == Channel.WATCH_PROBE ? "a refused watch" : "the error " + request.error();
    }

    private static boolean isUnanswered(Operation request) {
        return ServiceErrors.isTimeout(request) || ServiceErrors.UNANSWERED_REPEAT.equals(request.error());
    }

    /** Returns whether the node served a later request, with a quorum, in the first half of the wait. */
    private static boolean servedOthers(List<Operation> all, Operation waiting) {
        long middle = waiting.invokedNanos() + (waiting.completedNanos() - waiting.invokedNanos()) / 2;
        return all
                .subList(Sorted.firstNotBelow(waiting.invokedNanos(), all, Operation::invokedNanos), all.size())
                .stream()
                .takeWhile(one -> one.invokedNanos() < middle)
                .anyMatch(one -> one.ok()
                        && one.completedNanos() < middle
                        && !one.action().serializable()
                        && !one.redirected()
                        && Objects.equals(one.node(), waiting.node()));
    }
}
