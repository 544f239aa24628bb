package io.minos.scenarios.os.build;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.minos.checker.history.Event;
import io.minos.checker.history.F;
import io.minos.checker.history.Recorder;
import io.minos.nemesis.process.FileWatch;
import io.minos.nemesis.process.Host;
import io.minos.nemesis.threads.Daemons;
import io.minos.reports.runs.Provenance;
import java.nio.file.Path;
import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Records which files the nodes of a cluster use. The files are hashed beside the run, so that no node and no fault
 * waits for that. Thread-safe.
 */
public final class BuildObserver {
    /** A sweep's recorded run has this file, with what the nodes have used until the end of the sweep. */
    public static final String LATER_RECORD = "build.json";

    private static final Logger log = LoggerFactory.getLogger(BuildObserver.class);
    private static final long MINUTES_MAX = 5;

    private final BuildSource initial;
    private final List<Path> output;
    private final boolean servesClients;
    private final Instant began = Instant.now();
    /** Its only thread ends when it has nothing to do. */
    private final ExecutorService worker = new ThreadPoolExecutor(
            0, 1, 1, TimeUnit.SECONDS, new LinkedBlockingQueue<>(), Daemons.named("build-observer"));
    /** Only the worker uses it. An upgrade adds a build. */
    private final Map<BuildSource, ObservedBuild> builds = new LinkedHashMap<>();

    private volatile @Nullable RuntimeException failure;

    /**
     * @param output the directories in which the nodes keep their data, and Minos its files for them
     * @param servesClients false if the nodes speak on their standard streams, and so bind no socket
     */
    public BuildObserver(BuildSource initial, List<Path> output, boolean servesClients) {
        this.initial = initial;
        this.output = output.stream()
                .flatMap(directory -> Stream.of(directory.toAbsolutePath().normalize(), MachineFiles.real(directory)))
                .distinct()
                .toList();
        this.servesClients = servesClients;
        later(initial, build -> {});
    }

    /** Returns the watch for a node of this machine that is about to start this build. */
    public FileWatch watch(BuildSource source) {
        later(source, build -> {});
        return new FileWatch(output, (use, text) -> later(source, build -> build.add(use, text)));
    }

    /** Notes that a node starts this build on another host. */
    public void startsOn(String node, Host host, BuildSource source) {
        later(source, build -> build.addHost(node, host));
    }

    /** Notes that all nodes serve. */
    public void seal() {
        later(initial, ObservedBuild::seal);
    }

    private void later(BuildSource source, Consumer<ObservedBuild> task) {
        worker.execute(() -> {
            try {
                task.accept(builds.computeIfAbsent(source, first -> new ObservedBuild(source, began, output)));
            } catch (RuntimeException e) {
                failure = e;
            }
        });
    }

    /**
     * Records what it has seen so far, and returns why a gate will not count the run.
     *
     * @param header the history's first line
     */
    public Optional<String> recordIn(Recorder recorder, JsonNode header) {
        ObjectNode facts = facts(header);
        recorder.record(Event.RUNNER, null, Event.Type.INFO, F.BUILD, facts, null, null);
        return facts.findValuesAsText(Provenance.DOUBT).stream().findFirst();
    }

    /** Returns the facts of a run that describe what it has seen so far. */
    public ObjectNode facts(JsonNode header) {
        try {
            return CompletableFuture.supplyAsync(() -> describe(header), worker)
                    .orTimeout(MINUTES_MAX, TimeUnit.MINUTES)
                    .join();
        } catch (CompletionException e) { // The history must be judged all the same.
            log.info("The build could not be observed.", e);
            ObjectNode facts = JsonNodeFactory.instance.objectNode();
            facts.putObject(Provenance.BUILD)
                    .put(Provenance.DOUBT, "Minos failed to observe the build: " + e.getCause());
            return facts;
        }
    }

    private ObjectNode describe(JsonNode header) {
        if (failure != null) {
            throw failure;
        }
        ObjectNode facts = JsonNodeFactory.instance.objectNode();
        builds.forEach((source, build) -> {
            RecordedBuild recorded = build.recorded(servesClients);
            String sha256 = build.sha256(recorded);
            if (source.equals(initial)) {
                facts.set(Provenance.BUILD, recorded.toJson());
                if (!sha256.isEmpty()) {
                    facts.put(Provenance.SHA256, sha256).put(Provenance.FILES, build.names());
                }
            }
            if (build.hasChanged()) {
                facts.put(Provenance.MIXED_VERSIONS, "true");
            }
            // The plan names the build that an upgrade ends on only by the digest of its declared files.
            if (header.has(Provenance.FINAL_TARGET)
                    && recorded.declaredSha256()
                            .equals(header.path(Provenance.FINAL_SHA256).asText())) {
                ObjectNode json = recorded.toJson();
                if (!facts.path(Provenance.FINAL_SHA256).asText(sha256).equals(sha256)) {
                    json.put(
                            Provenance.DOUBT,
                            "The builds of its upgrade declare the same files, so Minos cannot "
                                    + "tell on which it ended. " + source.remedy());
                }
                facts.put(Provenance.FINAL_SHA256, sha256).set(Provenance.FINAL_BUILD, json);
            }
        });
        return facts;
    }
}
