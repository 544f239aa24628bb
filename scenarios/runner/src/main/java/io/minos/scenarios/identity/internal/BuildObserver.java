package io.minos.scenarios.identity.internal;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.minos.checker.history.Event;
import io.minos.checker.history.F;
import io.minos.checker.history.Recorder;
import io.minos.nemesis.internal.threads.Daemons;
import io.minos.nemesis.process.Host;
import io.minos.reports.runs.Provenance;
import java.io.IOException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Observes which files the nodes of a cluster run: when all serve, after each restart, and at the end. The files are
 * hashed beside the run, so that no fault waits for that. Thread-safe.
 */
public final class BuildObserver {
    private static final Logger log = LoggerFactory.getLogger(BuildObserver.class);
    private static final Executor THREAD = task -> Daemons.start("build-observer", task);

    /** A node that runs, and the build that it was started with. */
    public record Node(String name, Host host, long pid, BuildSource source) {}

    private record Sighting(Node node, List<ProcessImage> processes) {}

    private final Supplier<BuildSource> initial;
    private final Supplier<List<Node>> running;
    private final Instant began = Instant.now();
    /** Only the tasks of {@link #work} use it, one after another. An upgrade adds a build. */
    private final Map<BuildSource, ObservedBuild> builds = new LinkedHashMap<>();
    private CompletableFuture<Void> work = CompletableFuture.completedFuture(null);
    private volatile @Nullable ObjectNode lastRecord;

    /** @param initial returns the same source each time, and only {@link #prepare} asks before a node has started */
    public BuildObserver(Supplier<BuildSource> initial, Supplier<List<Node>> running) {
        this.initial = initial;
        this.running = running;
    }

    /** Hashes the directory of a scenario's program. Call it before a node starts, since a node may write there. */
    public void prepare() {
        later(() -> build(initial.get()));
        try {
            work().join();
        } catch (CompletionException e) {
            log.debug("the build cannot be hashed, which its record will say: {}", e.toString());
        }
    }

    /** Looks at all nodes before it returns. */
    public void look() {
        List<Sighting> sightings = sight(running.get());
        later(() -> examine(sightings));
    }

    /** Looks at a node that has started again, and returns at once. */
    public void lookAt(String node) {
        later(() -> examine(sight(named(node))));
    }

    /** Looks at a node before it returns. An upgraded node may never run its present build again. */
    public void lookBeforeStop(String node) {
        List<Sighting> sightings = sight(named(node));
        later(() -> examine(sightings));
    }

    private List<Node> named(String node) {
        return running.get().stream().filter(each -> each.name().equals(node)).toList();
    }

    /** Checks that the known files are unchanged, because a node is starting. It returns at once. */
    public void verify() {
        later(() -> builds.values().forEach(ObservedBuild::verify));
    }

    private synchronized void later(Runnable task) {
        work = work.thenRunAsync(task, THREAD);
    }

    private synchronized CompletableFuture<Void> work() {
        return work;
    }

    private static List<Sighting> sight(List<Node> nodes) {
        List<Sighting> sightings = new ArrayList<>();
        for (Node node : nodes) {
            try {
                sightings.add(new Sighting(node, ProcessImage.ofNode(node.host(), node.pid())));
            } catch (IOException e) {
                log.debug("the processes of {} cannot be read: {}", node.name(), e.toString());
            }
        }
        return sightings;
    }

    private ObservedBuild build(BuildSource source) {
        return builds.computeIfAbsent(source, first -> new ObservedBuild(source, began));
    }

    private void examine(List<Sighting> sightings) {
        for (Sighting sighting : sightings) {
            Node node = sighting.node();
            build(node.source()).examine(node.name(), node.host(), sighting.processes());
        }
        builds.values().forEach(ObservedBuild::seal);
    }

    /**
     * Records what it has seen so far, and returns why a gate will not count the run.
     *
     * @param header the history's first line
     */
    public Optional<String> recordIn(Recorder recorder, JsonNode header) {
        ObjectNode facts = JsonNodeFactory.instance.objectNode();
        try {
            later(() -> describe(header, facts));
            work().join();
        } catch (RuntimeException e) { // The history must be judged all the same.
            log.info("The build could not be observed.", e);
            facts.removeAll().putObject(Provenance.BUILD)
                    .put(Provenance.DOUBT, "Minos failed to observe the build: " + e.getMessage());
        }
        recorder.record(Event.RUNNER, null, Event.Type.INFO, F.BUILD, facts, null, null);
        lastRecord = facts;
        return facts.findValuesAsText(Provenance.DOUBT).stream().findFirst();
    }

    /**
     * Records the build in a further history of the same cluster. Listing its directories costs more than a small
     * store's recovery, so the last record stands for as long as no known file has changed.
     */
    public void recordAgainIn(Recorder recorder, JsonNode header) {
        var isSame = new AtomicBoolean();
        later(() -> isSame.set(builds.values().stream().noneMatch(ObservedBuild::hasChanged)));
        work().exceptionally(failure -> null).join(); // The full record reports a failure.
        ObjectNode last = lastRecord;
        if (last != null && isSame.get()) {
            recorder.record(Event.RUNNER, null, Event.Type.INFO, F.BUILD, last, null, null);
        } else {
            recordIn(recorder, header);
        }
    }

    private void describe(JsonNode header, ObjectNode facts) {
        ObservedBuild first = build(initial.get());
        builds.values().forEach(ObservedBuild::verify);
        facts.set(Provenance.BUILD, first.recorded().toJson());
        if (!first.sha256().isEmpty()) {
            facts.put(Provenance.SHA256, first.sha256()).put(Provenance.FILES, first.names());
        }
        if (builds.values().stream().anyMatch(ObservedBuild::hasChanged)) {
            facts.put(Provenance.MIXED_VERSIONS, "true");
        }
        if (header.has(Provenance.FINAL_TARGET)) {
            describeFinal(header.path(Provenance.FINAL_SHA256).asText(), facts);
        }
    }

    /** The plan names the build that an upgrade ends on only by the digest of its declared files. */
    private void describeFinal(String declaredSha256, ObjectNode facts) {
        Set<String> digests = new HashSet<>();
        builds.forEach((source, build) -> {
            RecordedBuild recorded = build.recorded();
            if (recorded.declaredSha256().equals(declaredSha256)) {
                digests.add(build.sha256());
                ObjectNode json = recorded.toJson();
                if (digests.size() > 1) {
                    json.put(Provenance.DOUBT, "The builds of its upgrade declare the same files, so Minos cannot "
                            + "tell on which it ended. " + source.remedy());
                }
                facts.put(Provenance.FINAL_SHA256, build.sha256()).set(Provenance.FINAL_BUILD, json);
            }
        });
    }
}
