package io.minos.checker.history;

import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The names in {@link Event#f()}. What clients and operators ask and are told is in the records of {@link Action}, each under
 * its {@link Action.Name}; docs/reference/history.md has the same as a table. Keys and values are strings. A {@code kv} is
 * {@code {"key","value","create","mod","version","lease"?}}, a missing key is {@code null}.
 *
 * <p>A linearizable read is the default; {@code "serializable":true} in an invocation asks for the member's own state. Values are
 * unique per key where a workload can make them so: checks are then exact and quick. Every write to the store is in the history,
 * those of set-up and of probes included: a write the history does not know looks like a lie of the store. A completion of type
 * ok repeats the arguments; fail and info may leave the value out. Facts are the header's; an ok operation without them is judged
 * by its values alone.
 *
 * <p>What is said otherwise:
 *
 * <pre>
 * watch streams (process is the watcher's own; one invoke a watch request, then info lines as responses arrive)
 * watch                   {"watch":id,"prefix","startRevision","prevKv":bool}
 *   info, f=watch-response {"watch":id,"revision","created"?,"canceled"?,"compactRevision"?,"cancelReason"?,"progress"?:true,
 *                           "events":[{"type":"put|delete","kv":kv,"prev":kv|null?}]}
 *   ok/fail/info ends it: ok = ended by us, info = stream broke. Its process may open another watch afterwards.
 *   "prev" in an event is left out or null when the server did not send it.
 *
 * nemesis (process "nemesis"): type info, in pairs
 * fault-inject            {"id","kind","target":[nodes],"parameters":{…},"traits":[…],"amountsTo"?:[kinds]}
 * fault-active            {"id","evidence":[{"what","detail","kind"?,"node"?,"traits"?,"error"?}]}      (as evidence is seen; may repeat)
 * fault-hit               {"id","agoNanos"}                          (the fault took effect so long before this event)
 * fault-heal              {"id"}
 * fault-healed            {"id","evidence":[…],"effective":bool}
 * fault-missed            {"id","kind","parameters":{…},"reason"}: an optional fault that was never injected
 *
 * runner (process "runner"): type info
 * run                     {"seed","scenario","target","nodes":[…],"version",…}   first line; HistoryWriter adds "historyVersion"; "limitsMillis": how long the service may be away
 * phase                   {"name":"setup|load|overtime|heal|recovery|resumed|final|held-back|done"}
 * leader                  {"node","term"}            as seen by the runner's probe
 * node-state              {"node","state":"started|ready|exited","detail"}; an exit also has "requested","status","signal"?
 * probe                   {"ok":bool,"node"}         the availability probe, where one runs
 * fail-fast               {"check","reason"}: a violation was seen, and the load ended; or {"gaveUp"}: why none was looked for any more
 * abort                   {"reason"}: the scenario's abort condition was met; no more faults were injected, and the load ended
 * raft-log                {"node","member","commit","first","terms":[[first index,term]...],"digests":hex,"memberships":[{"index","voters":[ids],"learners":[ids]}...],
 *                          "since","votes":[{"term","for","learner"?: true}...]}   a member's log when it had stopped: of each entry from "first" on
 *                          8 hex digits of its content in "digests"; of each term after "since" its vote, for "0" if it forgot one within the term; "learner": it voted
 *                          for itself, a learner by its own log (whom others ask may be a voter in a newer membership than it knows)
 * broken-promise          {"promise","detail","last":[lines]}   what a simulator saw inside the members; ends the history
 * </pre>
 */
public final class F {
    public static final String READ = "read";
    public static final String WRITE = "write";
    public static final String DELETE = "delete";
    public static final String CAS = "cas";
    public static final String TXN = "txn";
    public static final String GUARDED_TXN = "guarded-txn";
    public static final String LIST_TXN = "list-txn";
    public static final String PREDICATE_TXN = "predicate-txn";
    public static final String COUNTER_ADD = "counter-add";
    public static final String COUNTER_READ = "counter-read";
    public static final String OPEN_ACCOUNTS = "open-accounts";
    public static final String TRANSFER = "transfer";
    public static final String BALANCES = "balances";
    public static final String RANGE = "range";
    public static final String ADD = "add";
    public static final String MEMBERS = "members";
    public static final String FINAL_READ = "final-read";
    public static final String COMPACT = "compact";
    public static final String LEASE_GRANT = "lease-grant";
    public static final String LEASE_KEEP_ALIVE = "lease-keep-alive";
    public static final String LEASE_REVOKE = "lease-revoke";
    public static final String LEASE_TIME_TO_LIVE = "lease-time-to-live";
    public static final String LEASE_PUT = "lease-put";
    public static final String LOCK_TRY = "lock-try";
    public static final String LOCK_RELEASE = "lock-release";
    public static final String GUARDED_READ = "guarded-read";
    public static final String GUARDED_WRITE = "guarded-write";
    public static final String READ_AT = "read-at";
    public static final String MEMBER_LIST = "member-list";
    public static final String MEMBER_ADD = "member-add";
    public static final String MEMBER_REMOVE = "member-remove";
    public static final String MEMBER_PROMOTE = "member-promote";
    public static final String ALARMS = "alarms";
    public static final String DISARM = "disarm";
    public static final String DEFRAGMENT = "defragment";
    public static final String LEASES = "leases";
    public static final String WATCH = "watch";
    public static final String WATCH_RESPONSE = "watch-response";
    /** {@code {"stream"}}: a note that a progress request is sent on a shared watch stream. */
    public static final String WATCH_PROGRESS_REQUEST = "watch-progress-request";
    public static final String FAULT_INJECT = "fault-inject";
    public static final String FAULT_ACTIVE = "fault-active";
    public static final String FAULT_HIT = "fault-hit";
    public static final String FAULT_HEAL = "fault-heal";
    public static final String FAULT_HEALED = "fault-healed";
    public static final String FAULT_MISSED = "fault-missed";
    /** {@code {"id","node","restored","revision","count","keys":[[key,state]…]}}: some keys of a node that was backed up, or of its restored copy. */
    public static final String BACKUP_CONTENTS = "backup-contents";
    /** The store has been shown to hold aged contents; docs/reference/history.md has the figures. */
    public static final String AGED = "aged";
    /** The last note of a segment of a long run; docs/reference/history.md has its fields. */
    public static final String SEGMENT_END = "segment-end";
    public static final String RUN = "run";
    public static final String PHASE = "phase";
    public static final String LEADER = "leader";
    public static final String NODE_STATE = "node-state";
    /** {@code {"node","state":"restarted|snapshot-installed"}}: what a simulator saw and a real node logs. No check reads it. */
    public static final String NODE_EVENT = "node-event";
    public static final String PROBE = "probe";
    public static final String FAIL_FAST = "fail-fast";
    public static final String ABORT = "abort";
    /** {@code {"node","agoNanos"}}: a member that Minos did not hit is down, and last served so long before. */
    public static final String MEMBER_DOWN = "member-down";
    /** {@code {"node"}}: a member that was down serves again. */
    public static final String MEMBER_UP = "member-up";
    /** {@code {"kind","waitedNanos","reached"}}: a fault has waited so long for the steady state. */
    public static final String STEADY_STATE = "steady-state";
    /** {@code {"nanos","reason"}}: Minos itself did not keep up, for so long before this event. */
    public static final String STALL = "stall";
    /** {@code {"nanos"}}: this machine's processors were saturated, for so long before this event. */
    public static final String PROCESSORS_BUSY = "processors-busy";
    public static final String HARNESS_FAILURE = "harness-failure";
    public static final String MEMBER_TRIAL = "member-trial";
    /** The closing record of a run: nothing after it can change the verdict. */
    public static final String RUN_END = "run-end";
    /**
     * {@code {"reached"}}: operations a second that the clients came to, of those that the run's {@code rate} asked for; and how busy they were:
     * {@code "waiting"}, {@code "resting"}, {@code "processors"}, {@code "ofProcessors"}, {@code "machine"}.
     */
    public static final String RATE = "rate";
    /** How many messages the nodes of a Maelstrom run sent to each other. */
    public static final String MESSAGES = "messages";
    /** {@code {"rows"}}: which parts of etcd's API the clients sent; see client/README.md. */
    public static final String COVERAGE = "coverage";
    /** What a program reported through Antithesis's SDK, and that some of it is missing; see docs/reference/assertions.md. */
    public static final String ASSERTION = "assertion";
    public static final String ASSERTIONS_UNREAD = "assertions-unread";
    /** The workload whose operations are whole programs, and not requests to a node. */
    public static final String TEST_COMMANDS = "test-commands";
    /** The workload whose keys are written before the load. */
    public static final String BALLAST = "ballast";
    /** The files that the nodes ran; see docs/reference/history.md. */
    public static final String BUILD = "build";
    public static final String RAFT_LOG = "raft-log";
    public static final String BROKEN_PROMISE = "broken-promise";

    /** Stands for every {@link CustomAction} where a store says which operations it supports. */
    public static final String CUSTOM = "custom";

    /** The requests that a store supports only if it says that it has etcd's whole API. */
    public static final Set<String> ONLY_ETCD = Stream.of(ApiCall.NAMES, AuthCall.NAMES, MaintenanceAction.NAMES,
            ElectionAction.NAMES, List.of(LEASE_TIME_TO_LIVE))
            .flatMap(List::stream).collect(Collectors.toUnmodifiableSet());

    private F() {}
}
