package io.minos.scenarios.run.ageing;

import io.minos.format.output.Artifacts;
import io.minos.scenarios.os.FileTrees;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;

/**
 * The states that a hunt keeps, each in a file of its directory, so that a resumed hunt has them too. A state's files
 * may name the nodes' addresses, so only one cluster at a time has those. Thread-safe.
 */
public final class StateCollection {
    /** The directory in a hunt's. */
    public static final String DIRECTORY = "aged";

    static final int STATES_MAX = 24;
    static final long BYTES_MAX = 2L << 30;

    /** The runs themselves need room on the same disk. */
    private static final long FREE_BYTES_MIN = 1L << 30;
    /** Lists the settings under which a state must have been made. */
    private static final String FIXED = "fixed-settings.txt";
    /** Says why no state is kept. */
    private static final String UNMOVABLE = "unmovable.txt";

    private static final String UNFINISHED = ".unfinished";
    /** A cluster that has stopped keeps its addresses while its run is judged, which is quicker than ageing. */
    private static final Duration RELEASED_WITHIN = Duration.ofSeconds(4);
    /** A state from the end of a run costs some seconds without faults. */
    private static final Duration DERIVED_EVERY = Duration.ofSeconds(45);

    private static final int REFUSALS_MAX = 3;

    private final Path directory;
    /** The state that was used last is the last. */
    private final List<KeptState> states = new ArrayList<>();

    private final Set<String> fixedSettings = new TreeSet<>();
    /** The addresses that are in use, and whether their cluster has stopped. */
    private final Map<String, Boolean> leases = new HashMap<>();

    private int number;
    private int refusals;
    private boolean hasMoved;
    private int fatalValueBytes = Integer.MAX_VALUE;
    private long derivedNanos = System.nanoTime() - DERIVED_EVERY.toNanos();

    /** Opens the collection of the hunt in this directory. It drops what it cannot read. */
    public StateCollection(Path hunt) throws IOException {
        directory = hunt.resolve(DIRECTORY);
        for (Path file : FileTrees.entries(directory)) {
            String name = file.getFileName().toString();
            if (name.equals(FIXED)) {
                fixedSettings.addAll(Files.readAllLines(file, StandardCharsets.ISO_8859_1));
            } else if (name.contains(UNFINISHED)) {
                Files.delete(file);
            } else if (name.matches("\\d{1,9}\\" + KeptState.SUFFIX)) {
                number = Math.max(number, Integer.parseInt(name.replace(KeptState.SUFFIX, "")));
                load(file);
            }
        }
    }

    private void load(Path file) throws IOException {
        try {
            states.add(KeptState.read(file));
        } catch (IOException damaged) {
            Files.delete(file);
        }
    }

    /** Leases the fitting state that has rested longest. It waits briefly for one whose last run is being judged. */
    synchronized Optional<KeptState> take(Predicate<KeptState> fits, Map<String, String> settings)
            throws InterruptedException {
        long deadline = System.nanoTime() + RELEASED_WITHIN.toNanos();
        while (true) {
            List<KeptState> fitting = states.stream()
                    .filter(fits)
                    .filter(state -> Collections.disjoint(state.otherSettings(settings), fixedSettings))
                    .toList();
            Optional<KeptState> free = fitting.stream()
                    .filter(state -> !leases.containsKey(addresses(state)))
                    .findFirst();
            long leftNanos = deadline - System.nanoTime();
            if (free.isPresent()
                    || leftNanos <= 0
                    || fitting.stream().noneMatch(state -> leases.getOrDefault(addresses(state), false))) {
                free.ifPresent(state -> {
                    states.remove(state);
                    states.add(state);
                    lease(addresses(state));
                });
                return free;
            }
            TimeUnit.NANOSECONDS.timedWait(this, leftNanos);
        }
    }

    private static String addresses(KeptState state) {
        return state.description().addresses();
    }

    synchronized void lease(String addresses) {
        leases.put(addresses, false);
    }

    synchronized void noteStopped(String addresses) {
        leases.replace(addresses, true);
    }

    synchronized void release(String addresses) {
        leases.remove(addresses);
        notifyAll();
    }

    /** Returns whether a further state is of any use. */
    synchronized boolean isOpen() {
        return !Files.exists(directory.resolve(UNMOVABLE));
    }

    /** Returns whether the end of a run is to be kept, and counts on it if so. */
    synchronized boolean claims(KeptState.Layout layout, List<String> faults) {
        boolean wanted = lacks(layout, faults);
        if (wanted) derivedNanos = System.nanoTime();
        return wanted;
    }

    /** Returns whether that kind of state is new, and there is time for it. */
    synchronized boolean lacks(KeptState.Layout layout, List<String> faults) {
        return hasMoved
                && isOpen()
                && System.nanoTime() - derivedNanos >= DERIVED_EVERY.toNanos()
                && states.stream()
                        .noneMatch(state -> state.description().layout().equals(layout)
                                && state.life().faults().equals(faults));
    }

    /** Returns where a state is written before it is added. */
    synchronized Path unfinishedFile() throws IOException {
        if (Files.createDirectories(directory).toFile().getUsableSpace() < FREE_BYTES_MIN) {
            throw new IOException("less than " + (FREE_BYTES_MIN >> 30) + " GiB is free in " + directory);
        }
        return directory.resolve(++number + UNFINISHED);
    }

    /** Adds a state, and drops those that have rested longest if the collection is too large. */
    synchronized void add(KeptState written) throws IOException {
        Path file = directory.resolve(written.file().getFileName().toString().replace(UNFINISHED, KeptState.SUFFIX));
        Files.move(written.file(), file, StandardCopyOption.ATOMIC_MOVE);
        var added = new KeptState(file, written.description());
        while (!states.isEmpty() && (states.size() >= STATES_MAX || bytes() + Files.size(file) > BYTES_MAX)) {
            drop(states.stream()
                    .filter(state -> !leases.containsKey(addresses(state)))
                    .findFirst()
                    .orElse(states.get(0)));
        }
        states.add(added);
    }

    private long bytes() {
        return states.stream()
                .mapToLong(state -> state.file().toFile().length())
                .sum();
    }

    synchronized void drop(KeptState state) throws IOException {
        states.remove(state);
        Files.deleteIfExists(state.file());
    }

    /** Notes that a node has exited on a value of this size, which later runs then do not try. */
    synchronized void noteFatalValue(int bytes) {
        fatalValueBytes = Math.min(fatalValueBytes, bytes);
    }

    synchronized int fatalValueBytes() {
        return fatalValueBytes;
    }

    /** Notes that a copy has served the old keys. */
    synchronized void noteMoved() {
        hasMoved = true;
    }

    /**
     * Learns from a copy that did not serve. The store may not take its files under other settings, so the settings
     * that differed must agree from now on. If none differed, the state is of no use, and if no copy has ever served,
     * neither is any other.
     */
    synchronized void refuse(KeptState state, Map<String, String> settings, String why) throws IOException {
        Set<String> others = state.otherSettings(settings);
        if (!hasMoved && state.life().generation() == 1 && (others.isEmpty() || ++refusals >= REFUSALS_MAX)) {
            close(why);
        } else if (others.isEmpty() || state.life().generation() > 1) {
            drop(state);
        } else {
            fixedSettings.addAll(others);
            Artifacts.replace(directory.resolve(FIXED), String.join("\n", fixedSettings) + "\n");
        }
    }

    /** Ends the collection, because the store's files cannot be moved. */
    synchronized void close(String why) throws IOException {
        for (KeptState state : List.copyOf(states)) drop(state);
        Artifacts.replace(
                Files.createDirectories(directory).resolve(UNMOVABLE),
                "Each aged run ages its own store, because the files cannot be moved: " + why + "\n");
    }
}
