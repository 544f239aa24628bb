package io.minos.scenarios.run;

import io.minos.checker.history.Event;
import io.minos.checker.verdict.Judgement;
import io.minos.client.Outcome;
import io.minos.client.operation.Answer;
import io.minos.scenarios.run.hold.Hold;
import java.util.Locale;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.UnaryOperator;
import org.slf4j.LoggerFactory;

/** What is going on, for the person who watches. Thread-safe. */
public final class Progress {
    static final String HELD = "held";
    private static final double NANOS = 1e9;

    private final long startNanos = System.nanoTime();
    private final AtomicLong invoked = new AtomicLong();
    private final AtomicLong ok = new AtomicLong();
    private final AtomicLong fail = new AtomicLong();
    private final AtomicLong info = new AtomicLong();
    private volatile String phase = "setup";
    private volatile String reason = "";
    private volatile String leader = "";
    private volatile String faults = "";
    private volatile String remark = "";
    private final Consumer<String> notices;
    private volatile Runnable afterStop = () -> { };
    private volatile UnaryOperator<Judgement> announcer = judgement -> judgement;
    private volatile BooleanSupplier timeUp = () -> false;
    private volatile Optional<Hold> hold = Optional.empty();
    private volatile RunActivity activity = new RunActivity(System::nanoTime);
    private long rateAtNanos = startNanos;
    private long rateAtOk;
    private long rate;

    /** Creates the progress of a run whose notices go to the log. */
    public Progress() {
        this(LoggerFactory.getLogger(Progress.class)::warn);
    }

    /** @param notices takes, from any thread, what a person must read at once, such as that a heal has failed */
    public Progress(Consumer<String> notices) {
        this.notices = notices;
    }

    /** Sets what is called when the run has stopped its nodes, and only its judgement is left. */
    public void whenNodesStop(Runnable listener) {
        afterStop = listener;
    }

    /** Sets who gets the judgement before the reports are written. The reports show the one that it returns. */
    public void whenJudged(UnaryOperator<Judgement> listener) {
        announcer = listener;
    }

    Judgement announce(Judgement judgement) {
        return announcer.apply(judgement);
    }

    /** Lets the load end early. The run then recovers and reads back as usual, and its later faults are missed. */
    public void endLoadWhen(BooleanSupplier isTimeUp) {
        timeUp = isTimeUp;
    }

    /** Lets the run hold its cluster at the first violation. The type is internal. */
    public void holdBy(Hold atViolation) {
        hold = Optional.of(atViolation);
    }

    /** Lets a hunt see whether the run is under load or only waits. The type is internal. */
    public void reportTo(RunActivity followed) {
        activity = followed;
    }

    RunActivity reported() {
        return activity;
    }

    public Optional<Hold> hold() {
        return hold;
    }

    boolean isTimeUp() {
        return timeUp.getAsBoolean();
    }

    void nodesStopped() {
        afterStop.run();
    }

    void notice(String text) {
        notices.accept(text);
    }

    public void invoked(int operations) {
        invoked.addAndGet(operations);
    }

    public long invocations() {
        return invoked.get();
    }

    long successes() {
        return ok.get();
    }

    void completed(Outcome<Answer> outcome) {
        completed(outcome instanceof Outcome.Ok ? Event.Type.OK : outcome instanceof Outcome.Fail ? Event.Type.FAIL : Event.Type.INFO);
    }

    public void completed(Event.Type outcome) {
        (outcome == Event.Type.OK ? ok : outcome == Event.Type.FAIL ? fail : info).incrementAndGet();
        activity.completed(outcome == Event.Type.OK);
    }

    void phase(String name) {
        phase = name;
        activity.enter(name);
        reason = "";
    }

    /** Why this phase is, which is shown until the next. */
    void because(String text) {
        reason = "(" + text + ")";
    }

    void leader(Optional<String> node) {
        leader = node.orElse("");
    }

    /** @param names of those in force; empty: none */
    void faults(String names) {
        faults = names;
    }

    /** Something unusual, which is shown from now on. */
    void remark(String text) {
        remark = "(" + text + ")";
    }

    /** Says in words what the run is doing. What matters least comes last, since a terminal may cut the line. */
    public String activity() {
        String doing = switch (phase) {
            case "setup" -> "starting the nodes";
            case "load", "overtime", "resumed", "held-back" -> faults.isEmpty() ? "sending requests" : "load, " + faults;
            case "majority" -> "waiting for a healed majority to serve";
            case "idle" -> "looking for leaks";
            case "heal" -> "healing the faults";
            case "recovery" -> "waiting for the nodes to serve";
            case "final" -> "reading everything back";
            case HELD -> "holding the cluster";
            case "done" -> "finishing";
            case "judging" -> "checking the history";
            case "handover" -> "beginning the next segment";
            default -> phase;
        };
        String counts = ok.get() + fail.get() + info.get() == 0 ? ""
                : String.format(Locale.ROOT, ": %,d ok, %,d fail, %,d info", ok.get(), fail.get(), info.get());
        return (remark.isEmpty() ? doing + counts + " " + reason : doing + " " + remark + counts).strip();
    }

    /** One line, or none during a hold. The rate is that since the last call at least half a second ago. */
    public synchronized String line() {
        if (phase.equals(HELD)) return "";
        long now = System.nanoTime();
        if (now - rateAtNanos > NANOS / 2) {
            rate = Math.round((ok.get() - rateAtOk) * NANOS / (now - rateAtNanos));
            rateAtNanos = now;
            rateAtOk = ok.get();
        }
        return String.format(Locale.ROOT, "%5.1f s  %-8s  %,7d ok %,5d fail %,5d info  %4d ok/s  leader %-3s  %s %s",
                (now - startNanos) / NANOS, phase, ok.get(), fail.get(), info.get(), rate, leader.isEmpty() ? "?" : leader, faults, remark.isEmpty() ? reason : remark).stripTrailing();
    }
}
