package io.minos.scenarios.sweep;

import io.minos.nemesis.disk.crash.CrashState;
import io.minos.nemesis.disk.crash.CrashedDisk;
import io.minos.nemesis.disk.crash.DiskJournal;
import io.minos.nemesis.fault.definition.IoPointSpec;
import io.minos.scenarios.scenario.section.SweepAim;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Chooses the crashes of a sweep. A point is the moment before or after a kind of call on a kind of file, so a rename
 * that happened once gets as many visits as the sync of every commit.
 */
final class CrashPoints {
    /** The parts of files' names that vary: those that mkstemp(3) and its like draw, and numbers. */
    private static final Pattern NUMBER = Pattern.compile(IoPointSpec.RANDOM_WORD
            + "|(?<=[._-])(?=[a-z]*[A-Z\\d])\\p{Alnum}{6}\\b"
            + "|(?<=tmp)\\w{6,}|(?i)(?<![a-z])[0-9a-f]*\\d[0-9a-f]*|\\d+");

    private static final int ALL_NODES_ONE_IN = 3;
    private static final int UNIFORM_ONE_IN = 3;
    /** About this many of a point's slowest syncs share the other draws. */
    private static final int SLOWEST = 8;
    /** A sweep with a single point looks this hard for an occurrence that loses something else than the earlier ones. */
    private static final int AIMED_ATTEMPTS = 100;

    private static final int WINDOWS_MAX = 8;
    private static final int WRITE_RANK = 2;

    /** The last point of a recovery. What the store has appended behind a torn record shows at its next start. */
    static final String AFTER_WRITES = "after further writes were acknowledged";
    /** A write has just been acknowledged, although a change that it may have made is unsynced. */
    static final String AFTER_ACKNOWLEDGEMENT = "just after an acknowledgement";

    private static final int ACKNOWLEDGEMENT_CANDIDATES = 200;

    /** The moment just before the call with this index. */
    private record Occurrence(DiskJournal journal, int index, long nanos, String moment) {
        String lastCall() {
            return withoutNumbers(journal.calls().get(index - 1).text());
        }

        long exposedNanos() {
            return index < journal.calls().size() ? journal.calls().get(index).exposedNanos() : 0;
        }
    }

    private record Point(String name, int rank, List<Occurrence> occurrences, List<CrashState> states) {
        boolean isAcknowledgement() {
            return name.equals(AFTER_ACKNOWLEDGEMENT);
        }
    }

    private final CrashWindow window;
    private final List<DiskJournal> journals;
    private final boolean posix;
    private final Optional<SweepAim> aim;
    private final Random random;
    private final List<Point> order;
    private final Deque<Point> queue;
    private final Set<List<Object>> tried = new HashSet<>();
    /** The kinds of loss that each point has had in this pass. */
    private final Set<List<Object>> losses = new HashSet<>();

    private final Set<String> visited = new HashSet<>();
    /** How often the sweep has crashed after an acknowledgement, by the kind of the call before it. */
    private final Map<String, Integer> acknowledgements = new HashMap<>();

    private int extraTurns;
    private int turnsUntilExtra;
    private final boolean missedAim;
    private boolean setUpSynced;

    /**
     * @param states those that the store guarantees to recover from; half of the points begin with the first
     * @param swept these points come last
     * @param aim the only kind of crash to try
     */
    CrashPoints(
            CrashWindow window,
            List<CrashState> states,
            boolean posix,
            long seed,
            SweptPoints swept,
            Optional<SweepAim> aim) {
        this.window = window;
        this.aim = aim;
        this.posix = posix;
        journals = window.journals();
        random = new Random(new SplittableRandom(seed).nextLong());
        Map<String, Point> points = pointsOf(window, states);
        order = new ArrayList<>(points.values());
        aim.ifPresent(only -> {
            order.removeIf(point -> !point.name().equals(only.point()));
            only.unsynced().stream()
                    .flatMap(change -> Stream.ofNullable(points.get("after the " + change)))
                    .forEach(change -> order.add(new Point(
                            "long " + change.name(),
                            change.rank(),
                            change.occurrences().stream()
                                    .limit(WINDOWS_MAX)
                                    .map(this::endOfWindow)
                                    .toList(),
                            change.states())));
        });
        missedAim = aim.isPresent() && order.isEmpty();
        if (missedAim) order.addAll(points.values()); // A file that is never synced is lost at any call.
        Collections.shuffle(order, random);
        order.sort(Comparator.comparingInt((Point point) -> swept.recency(point.name()))
                .thenComparingInt(Point::rank));
        order.forEach(point -> Collections.shuffle(
                point.states().subList(random.nextInt(2), point.states().size()), random));
        queue = new ArrayDeque<>(order);
    }

    private static Map<String, Point> pointsOf(CrashWindow window, List<CrashState> states) {
        Map<String, Point> points = new TreeMap<>();
        for (DiskJournal journal : window.journals()) {
            List<DiskJournal.Call> calls = journal.calls();
            for (int i = 1; i < calls.size(); i++) {
                DiskJournal.Call last = calls.get(i - 1);
                DiskJournal.Call next = calls.get(i);
                if (next.nanos() > window.fromNanos() && next.nanos() < window.toNanos()) {
                    String after = "after " + journal.node() + "'s " + last.text();
                    add(
                            points,
                            "before the " + withoutNumbers(next.text()),
                            next.rank(),
                            states,
                            new Occurrence(journal, i, next.nanos(), "before " + journal.node() + "'s " + next.text()));
                    add(
                            points,
                            "after the " + withoutNumbers(last.text()),
                            last.rank(),
                            states,
                            new Occurrence(journal, i, next.nanos(), after));
                    // A write that was acknowledged too early is lost for certain if no unsynced change is kept.
                    if (next.unsyncedNanos().stream()
                            .anyMatch(change -> window.acknowledgements().follow(change, last.nanos(), next.nanos()))) {
                        add(
                                points,
                                AFTER_ACKNOWLEDGEMENT,
                                WRITE_RANK,
                                states.subList(0, 1),
                                new Occurrence(journal, i, next.nanos(), after + " and an acknowledgement"));
                    }
                }
            }
            if (window.first().isPresent()) {
                add(
                        points,
                        AFTER_WRITES,
                        0,
                        states,
                        new Occurrence(journal, calls.size(), window.toNanos(), AFTER_WRITES));
            }
        }
        return points;
    }

    private static void add(
            Map<String, Point> points, String name, int rank, List<CrashState> states, Occurrence occurrence) {
        points.computeIfAbsent(name, absent -> new Point(name, rank, new ArrayList<>(), new ArrayList<>(states)))
                .occurrences()
                .add(occurrence);
    }

    static String withoutNumbers(String call) {
        return NUMBER.matcher(call).replaceAll("*");
    }

    /** Makes the changes before this time durable in all further crashes. */
    void syncSetUp(long loadNanos) {
        journals.forEach(journal -> journal.writeBackAt(loadNanos));
        setUpSynced = true;
    }

    /** Returns whether the run never reached the point of the aim, so that the other points stand in. */
    boolean missedAim() {
        return missedAim;
    }

    int count() {
        return order.size();
    }

    /** Returns a crash that has not been tried, or nothing if no point has yielded a new one. */
    Optional<ClusterCrash> next() {
        return extraTurn().or(this::nextInPass).or(() -> {
            losses.clear();
            queue.addAll(order);
            return nextInPass();
        });
    }

    /** Acknowledgements have the first turn, and then extra turns at growing distances. */
    private Optional<ClusterCrash> extraTurn() {
        if (aim.isPresent() || turnsUntilExtra-- > 0) return Optional.empty();
        turnsUntilExtra = ++extraTurns + 1;
        return order.stream().filter(Point::isAcknowledgement).findFirst().flatMap(this::visit);
    }

    private Optional<ClusterCrash> nextInPass() {
        while (!queue.isEmpty()) {
            Point point = queue.remove();
            Optional<ClusterCrash> crash = visit(point);
            if (crash.isPresent()) {
                queue.add(point);
                return crash;
            }
        }
        return Optional.empty();
    }

    /** Returns the points that may have a further kind of loss, the most promising first. */
    List<String> names() {
        return queue.stream().map(Point::name).toList();
    }

    /** Returns a crash with a further kind of loss at this point, or else removes the point from {@link #names}. */
    Optional<ClusterCrash> nextAt(String name) {
        Optional<ClusterCrash> crash = queue.stream()
                .filter(point -> point.name().equals(name))
                .findFirst()
                .flatMap(this::visit);
        if (crash.isEmpty()) queue.removeIf(point -> point.name().equals(name));
        return crash;
    }

    /** Returns a kill of all nodes at the end of a recovery. */
    ClusterCrash killAfterWrites() {
        DiskJournal any = journals.get(0);
        var end = new Occurrence(any, any.calls().size(), window.toNanos(), AFTER_WRITES);
        Map<String, CrashedDisk> disks = disks(end, crash(any, end, CrashState.EVERYTHING), CrashState.EVERYTHING);
        return new ClusterCrash(
                new SweepAim(AFTER_WRITES, CrashState.EVERYTHING, true, false, List.of()),
                AFTER_WRITES,
                end.nanos(),
                List.of(),
                disks,
                window.first());
    }

    /** Moves the points that any cluster of the sweep has tried behind those that none has. */
    void postpone(SweptPoints tried) {
        Map<Boolean, List<Point>> byTried = queue.stream()
                .collect(Collectors.partitioningBy(
                        point -> visited.contains(point.name()) || tried.recency(point.name()) >= 0));
        queue.clear();
        Stream.of(false, true).map(byTried::get).forEach(queue::addAll);
    }

    /** Returns whether every point has had its first turn. */
    boolean hasVisitedAll() {
        return visited.size() == order.size();
    }

    private Optional<ClusterCrash> visit(Point point) {
        visited.add(point.name());
        if (point.isAcknowledgement()) {
            Optional<ClusterCrash> crash = Optional.empty();
            while (crash.isEmpty() && !point.occurrences().isEmpty()) {
                crash = draw(
                        point,
                        takeAcknowledgement(point.occurrences()),
                        point.states().get(0),
                        true);
            }
            return crash;
        }
        int attempts = aim.isPresent() ? AIMED_ATTEMPTS : 2 * point.states().size();
        for (int attempt = 0; attempt < attempts; attempt++) {
            CrashState state = point.states().get(0);
            Collections.rotate(point.states(), -1);
            // The other nodes hide the loss of one, unless they lose power too.
            Optional<ClusterCrash> crash =
                    draw(point, occurrenceOf(point), state, random.nextInt(ALL_NODES_ONE_IN) == 0);
            if (crash.isPresent()) return crash;
        }
        return Optional.empty();
    }

    /**
     * The kinds of call take turns. The fewer writes are still open, the likelier it is that the unsynced change is of
     * an acknowledged one.
     */
    private Occurrence takeAcknowledgement(List<Occurrence> untried) {
        Collections.shuffle(untried, random);
        Occurrence best = untried.stream()
                .limit(ACKNOWLEDGEMENT_CANDIDATES)
                .min(Comparator.comparingInt((Occurrence one) -> acknowledgements.getOrDefault(one.lastCall(), 0))
                        .thenComparingLong(one -> window.acknowledgements()
                                .open(
                                        one.journal()
                                                .calls()
                                                .get(one.index())
                                                .unsyncedNanos()
                                                .orElseThrow(),
                                        one.nanos())))
                .orElseThrow();
        untried.remove(best);
        acknowledgements.merge(best.lastCall(), 1, Integer::sum);
        return best;
    }

    /**
     * Most draws prefer the ends of slow syncs. The longer a change is unsynced, the more likely it is that a client
     * has received a response which should have waited for the sync.
     */
    private Occurrence occurrenceOf(Point point) {
        int candidates = random.nextInt(UNIFORM_ONE_IN) == 0
                ? 1
                : 1 + point.occurrences().size() / SLOWEST;
        return random.ints(candidates, 0, point.occurrences().size())
                .mapToObj(point.occurrences()::get)
                .max(Comparator.comparingLong(Occurrence::exposedNanos))
                .orElseThrow();
    }

    private Optional<ClusterCrash> draw(Point point, Occurrence at, CrashState state, boolean allNodes) {
        CrashedDisk own = crash(at.journal(), at, state);
        boolean zeros = state == CrashState.ZEROS && !own.dropped().isEmpty();
        List<Object> loss = List.of(
                point.name(),
                zeros,
                own.dropped().stream().map(CrashPoints::withoutNumbers).collect(Collectors.toSet()));
        if ((losses.contains(loss) && !point.isAcknowledgement())
                || !tried.add(
                        List.of(at.journal().node(), at.index(), own.dropped().hashCode(), zeros))) {
            return Optional.empty();
        }
        losses.add(loss);
        boolean all = aim.map(SweepAim::allNodes).orElse(allNodes);
        List<String> powerless = state == CrashState.EVERYTHING
                ? List.of()
                : journals.stream()
                        .filter(one -> all || one.equals(at.journal()))
                        .map(DiskJournal::node)
                        .toList();
        Map<String, CrashedDisk> disks = disks(at, own, all ? state : CrashState.EVERYTHING);
        SweepAim kind = aim.orElseGet(() -> new SweepAim(
                point.name(),
                state,
                all,
                setUpSynced,
                journals.stream()
                        .flatMap(one ->
                                unsynced(one, at.nanos(), Objects.requireNonNull(disks.get(one.node()))).stream())
                        .distinct()
                        .toList()));
        return Optional.of(new ClusterCrash(kind, at.moment(), at.nanos(), powerless, disks, window.first()));
    }

    private CrashedDisk crash(DiskJournal journal, Occurrence at, CrashState state) {
        return journal.crash(at.nanos(), state, posix, random);
    }

    private Map<String, CrashedDisk> disks(Occurrence at, CrashedDisk own, CrashState ofOthers) {
        Map<String, CrashedDisk> disks = new LinkedHashMap<>();
        journals.forEach(one -> disks.put(one.node(), one.equals(at.journal()) ? own : crash(one, at, ofOthers)));
        return disks;
    }

    /** Returns the latest call before this time that changed a name or a size, and whose change the crash dropped. */
    private static Optional<String> unsynced(DiskJournal journal, long nanos, CrashedDisk crashed) {
        return journal.calls().stream()
                .takeWhile(call -> call.nanos() < nanos)
                .filter(call -> call.rank() < WRITE_RANK && crashed.hasDropped(call.text()))
                .reduce((earlier, later) -> later)
                .map(call -> withoutNumbers(call.text()));
    }

    /** Returns the last moment at which the change of a call is not durable yet. */
    private Occurrence endOfWindow(Occurrence after) {
        List<DiskJournal.Call> calls = after.journal().calls();
        String change = calls.get(after.index() - 1).text();
        int open = after.index();
        for (int closed = calls.size(); closed - open > 1; ) {
            int middle = (open + closed) / 2;
            long nanos = calls.get(middle).nanos();
            if (nanos < window.toNanos()
                    && after.journal()
                            .crash(nanos, CrashState.NOTHING, posix, random)
                            .hasDropped(change)) {
                open = middle;
            } else {
                closed = middle;
            }
        }
        return new Occurrence(
                after.journal(),
                open,
                calls.get(open).nanos(),
                "before " + after.journal().node() + "'s " + calls.get(open).text());
    }
}
