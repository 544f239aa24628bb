package io.minos.scenarios.hunt.draw;

import static io.minos.nemesis.fault.FaultKind.CLOG;
import static io.minos.nemesis.fault.FaultKind.KILL;
import static io.minos.nemesis.fault.FaultKind.MEMBER_ADD_LEARNER;
import static io.minos.nemesis.fault.FaultKind.MEMBER_REMOVE;
import static io.minos.nemesis.fault.FaultKind.MEMBER_REPLACE;
import static io.minos.nemesis.fault.FaultKind.PARTITION;
import static io.minos.nemesis.fault.FaultKind.PAUSE;
import static io.minos.nemesis.fault.FaultKind.TRANSFER_LEADER;

import io.minos.checker.check.profile.StateCause;
import io.minos.checker.check.profile.StateCause.Approach;
import io.minos.checker.measure.state.GeneralState;
import io.minos.nemesis.fault.FaultKind;
import io.minos.nemesis.fault.Moment;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * A state into which a run can bring a node.
 *
 * @param writes how many the approach takes at least
 * @param bytes how much padding it takes at most
 */
record DrawnState(String name, Approach by, int writes, long bytes) {
    /** The usual state of a node, which needs no approach and no sign. */
    static final DrawnState SERVING = new DrawnState("serving", Approach.LOAD, 0, 0);
    /** A state that takes more is left to the runs with other settings. */
    private static final int WRITES_MAX = 1_100;

    /** Returns the general states and those of the store's profile, as far as this run can reach them. */
    static List<DrawnState> of(Setup setup) {
        Map<String, StateCause> causes = new TreeMap<>();
        Stream.of(GeneralState.values())
                .filter(state -> switch (state) {
                    case EXPIRING_LEASE ->
                        setup.hasLeases() && setup.offer().reveals(new Moment.LeaseEnds(Duration.ofMillis(1)));
                    case CARRYING_QUORUM -> setup.dataNodes().size() == 3 && setup.canDepose();
                    default -> true;
                })
                .forEach(state -> causes.put(state.text(), state.cause()));
        causes.putAll(setup.subject().causes());
        List<DrawnState> states = new ArrayList<>();
        causes.forEach((name, cause) -> cause
                .writesWith(setup.subject().scenario().cluster().flags())
                .stream()
                .filter(writes -> writes <= WRITES_MAX && isPossible(cause, setup))
                .forEach(writes ->
                        states.add(new DrawnState(name, cause.by(), (int) writes, (long) cause.mebibytes() << 20))));
        return states;
    }

    private static boolean isPossible(StateCause cause, Setup setup) {
        return (cause.mebibytes() == 0 || setup.subject().generatesLoad())
                && switch (cause.by()) {
                    case LOAD -> true;
                    case ELECTION, DEPOSITION -> setup.canDepose();
                    case LAG, LAG_AND_RESTART, STALL, ISOLATION ->
                        setup.isReplicated() && !means(cause.by(), setup).isEmpty();
                    default -> !means(cause.by(), setup).isEmpty();
                };
    }

    /** Returns the faults with which an approach may begin. One that is listed twice is twice as likely. */
    static List<FaultRecipe> means(Approach by, Setup setup) {
        return switch (by) {
            case LOAD -> List.of();
            case LAG, LAG_AND_RESTART -> setup.recipesOf(PARTITION, PARTITION, KILL);
            case STALL -> setup.recipesOf(PAUSE);
            case ISOLATION -> setup.recipesOf(PARTITION);
            case ELECTION -> setup.recipesOf(PARTITION, PAUSE, KILL, TRANSFER_LEADER, TRANSFER_LEADER);
            case DEPOSITION -> setup.recipesOf(PARTITION, PARTITION, PAUSE, PAUSE, CLOG, TRANSFER_LEADER);
            case RESTART -> setup.crashes();
            case STOP -> setup.stops();
            case COMPACT, DEFRAGMENT, SNAPSHOT, TRANSFER_LEADER -> setup.recipesOf(FaultKind.valueOf(by.name()));
            case MEMBER_CHANGE ->
                setup.recipesOf(MEMBER_REPLACE, MEMBER_REMOVE, MEMBER_ADD_LEARNER, FaultKind.DROP_REPLICA);
        };
    }

    boolean is(GeneralState general) {
        return name.equals(general.text());
    }

    boolean lags() {
        return by == Approach.LAG || by == Approach.LAG_AND_RESTART;
    }

    boolean isAboutLeadership() {
        return Set.of(Approach.ELECTION, Approach.DEPOSITION, Approach.TRANSFER_LEADER, Approach.ISOLATION)
                        .contains(by)
                || is(GeneralState.EXPIRING_LEASE);
    }
}
