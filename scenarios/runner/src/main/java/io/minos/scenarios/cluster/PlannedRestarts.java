package io.minos.scenarios.cluster;

import io.minos.nemesis.fault.Restarts;
import io.minos.scenarios.scenario.Upgrades;
import io.minos.scenarios.store.StoreNodes;
import io.minos.scenarios.store.StoreProgram;
import io.minos.scenarios.store.image.ImageBuild;
import java.io.IOException;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;

/** Restarts as a careful operator plans them: gentle, and only while all other nodes serve. For one thread. */
final class PlannedRestarts implements Restarts {
    /** A store may first hand over what it leads, and end what it was asked. */
    private static final int STOP_SECONDS = 15;

    interface Launch {
        void of(Member member) throws IOException;
    }

    private final Roster roster;
    private final StoreNodes store;
    private final Placement placement;
    private final Launch launch;
    /** The programs that each node ran before, the last first. */
    private final Map<String, Deque<StoreProgram>> before = new HashMap<>();

    PlannedRestarts(Roster roster, StoreNodes store, Placement placement, Launch launch) {
        this.roster = roster;
        this.store = store;
        this.placement = placement;
        this.launch = launch;
    }

    @Override
    public boolean serves(String node) {
        return roster.member(node).process().isAlive() && store.serves(node);
    }

    @Override
    public String version(String node) {
        if (!roster.member(node).process().isAlive()) {
            return "";
        }
        String said = store.version(node);
        return placement
                .image(node)
                .map(image -> (said.isEmpty() ? "" : said + " in ") + "the image " + image)
                .orElse(said);
    }

    @Override
    public Optional<String> restart(String node) throws IOException {
        return serves(node) ? restart(node, () -> {}) : Optional.of(node + " does not serve");
    }

    @Override
    public Optional<String> upgrade(String node, String target) throws IOException {
        StoreProgram next = Upgrades.next(roster.member(node).start().program(), target);
        Optional<String> notYet = serves(node) ? takeover(node, next) : Optional.of(node + " does not serve");
        return notYet.isPresent()
                ? notYet
                : restart(
                        node,
                        () -> before.computeIfAbsent(node, any -> new ArrayDeque<>())
                                .push(runs(node, next)));
    }

    @Override
    public void stop(String node) throws IOException {
        roster.member(node).process().stop(STOP_SECONDS);
    }

    private Optional<String> takeover(String node, StoreProgram next) throws IOException {
        return store.takeover(node, next instanceof ImageBuild images ? images.clients() : next);
    }

    private StoreProgram runs(String node, StoreProgram next) {
        return roster.member(node).start().runs(next);
    }

    @Override
    public Optional<String> noWayBack(String node) {
        try {
            takeover(node, before.get(node).element());
            return Optional.empty();
        } catch (IOException e) {
            return Optional.of(e.getMessage());
        }
    }

    /** Also for a node that the other program does not serve as. */
    @Override
    public Optional<String> goBack(String node) throws IOException {
        Optional<String> notYet = takeover(node, before.get(node).element());
        return notYet.isPresent()
                ? notYet
                : restart(node, () -> runs(node, before.get(node).pop()));
    }

    private Optional<String> restart(String node, Runnable change) throws IOException {
        Optional<String> away = roster.names().stream()
                .filter(other -> !other.equals(node) && !serves(other))
                .findFirst();
        if (away.isEmpty()) {
            Member member = roster.member(node);
            if (member.process().isAlive()) {
                member.process().stop(STOP_SECONDS);
            }
            change.run();
            launch.of(member);
        }
        return away.map(other -> other + " does not serve");
    }
}
