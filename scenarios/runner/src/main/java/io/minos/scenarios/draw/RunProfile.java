package io.minos.scenarios.draw;

import java.util.List;
import java.util.Locale;
import java.util.Set;

/** The kinds of run in a hunt. They are the same for all stores, and one is dropped if none of its moves applies. */
enum RunProfile {
    RECOVERY(3, 5, 0.3, Set.of("set"), Move.CRASH_AFTER_CATCH_UP, Move.CRASH_AFTER_CATCH_UP, Move.SECOND_CRASH,
            Move.SECOND_CRASH, Move.SURVIVOR_CARRIES_QUORUM, Move.SURVIVOR_CARRIES_QUORUM, Move.CRASH_AT_FILE_CHANGE,
            Move.CRASH_AT_FILE_CHANGE, Move.CRASH_IN_MAINTENANCE, Move.CRASH_AFTER_OVERWRITE),
    SWEEP(2, 1, 0, Set.of("set"), Move.CRASH_STATES),
    IO_POINTS(2, 10, 0.3, Set.of(), Move.IO_POINT),
    /** Its workloads depend on what a node holds only in memory: its read index, lease timers and watchers. */
    ELECTIONS(2, 5, 0, Set.of("register", "readers", "lease", "watch"), Move.LEADERS_FALL, Move.LEADER_RETURNS,
            Move.LEADER_RETURNS, Move.LEADER_WAKES, Move.LAGGARD_TAKES_OVER, Move.SUCCESSOR_CRASHES),
    SWARM(2, 1, 0, Set.of(), Move.OVERLAPPING_FAULTS),
    /** A set's elements are never overwritten, so the final reads still show damage to an old record. */
    OPERATIONS(2, 1, 0, Set.of("set"), Move.OPERATOR_SERIES, Move.DAMAGE_SERIES),
    LEAKS(2, 1, 0, Set.of("watch"), Move.FAILED_REQUESTS),
    FILE(4, 3, 0, Set.of(), Move.OWN_FAULT);

    /** How many runs it has in each pass through the profiles. */
    final int weight;
    final int movesPerRun;
    /** The chance of a light load, under which later writes do not cover up what a node did before its crash. */
    final double lightShare;
    /** The workloads that each run has, if the store supports them. */
    @SuppressWarnings("ImmutableEnumChecker")
    final Set<String> workloads;
    @SuppressWarnings("ImmutableEnumChecker")
    private final List<Move> moves;

    RunProfile(int weight, int movesPerRun, double lightShare, Set<String> workloads, Move... moves) {
        this.weight = weight;
        this.movesPerRun = movesPerRun;
        this.lightShare = lightShare;
        this.workloads = workloads;
        this.moves = List.of(moves);
    }

    /** Returns the moves that apply. One that is listed twice comes twice as often. */
    List<Move> moves(Setup setup) {
        return moves.stream().filter(move -> move.applies(setup)).toList();
    }

    String text() {
        return name().toLowerCase(Locale.ROOT).replace('_', '-');
    }
}
