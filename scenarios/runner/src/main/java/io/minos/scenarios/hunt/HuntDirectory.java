package io.minos.scenarios.hunt;

import io.minos.checker.judge.JudgementFile;
import io.minos.checker.verdict.Judgement;
import io.minos.format.output.Artifacts;
import io.minos.reports.Reports;
import io.minos.reports.finding.Baseline;
import io.minos.reports.finding.Triage;
import io.minos.scenarios.campaign.CampaignDirectory;
import io.minos.scenarios.campaign.CampaignRun;
import io.minos.scenarios.campaign.CampaignState;
import io.minos.scenarios.campaign.Suite;
import io.minos.scenarios.hunt.draw.DrawnScenario;
import io.minos.scenarios.os.FileTrees;
import io.minos.scenarios.pool.Ending;
import io.minos.scenarios.scenario.ScenarioException;
import io.minos.scenarios.sweep.AbandonedRun;
import io.minos.scenarios.sweep.SweptPoints;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.TreeMap;
import java.util.function.LongSupplier;

/**
 * The directory of a hunt: that of a campaign, with the drawn scenario of each run, the shrunk findings, and the
 * hunt's own page. It is not thread-safe.
 */
final class HuntDirectory implements AutoCloseable {
    static final String FINDINGS = "findings";
    static final String SCENARIO = "scenario.yaml";
    static final String PAGE = "hunt.html";

    private final Path directory;
    private final CampaignDirectory campaign;
    private final HuntSubject subject;
    private final long firstSeed;
    private final Map<String, HuntedRun> runs = new LinkedHashMap<>();
    private final Map<String, ShrunkFinding> shrunk = new TreeMap<>();
    private HuntEffort effort = HuntEffort.NONE;
    private boolean running;
    private String command = "";
    private String classPath = "";

    private HuntDirectory(Path directory, CampaignDirectory campaign, HuntSubject subject, long firstSeed) {
        this.directory = directory;
        this.campaign = campaign;
        this.subject = subject;
        this.firstSeed = firstSeed;
    }

    /**
     * @param directory new, empty, or of the same hunt
     * @param freshSeed chooses the first seed if neither the caller nor the directory has one
     * @throws ScenarioException one line, if the directory holds something else or is in use
     */
    static HuntDirectory open(
            Path directory,
            HuntSubject subject,
            CampaignState planned,
            OptionalLong seed,
            LongSupplier freshSeed,
            Baseline baseline)
            throws IOException {
        requireSameSubject(directory, subject);
        var campaign = CampaignDirectory.open(directory, planned, baseline);
        try {
            long first = Files.exists(directory.resolve(HuntJson.FILE))
                    ? HuntJson.origin(directory).firstSeed()
                    : seed.orElseGet(freshSeed);
            if (seed.orElse(first) != first) {
                throw new ScenarioException(directory + " has a hunt that began with seed " + first
                        + "; remove the seed to resume it, or give another directory");
            }
            var opened = new HuntDirectory(directory, campaign, subject, first);
            opened.load();
            return opened;
        } catch (IOException | RuntimeException e) {
            campaign.close();
            throw e;
        }
    }

    private static void requireSameSubject(Path directory, HuntSubject subject) {
        List<String> differences = Files.exists(directory.resolve(HuntJson.FILE))
                ? subject.differences(HuntJson.origin(directory).subject())
                : List.of();
        if (!differences.isEmpty()) {
            throw new ScenarioException(directory + " has a hunt that differs in " + String.join(" and ", differences)
                    + "; undo the change to resume it, or give another directory");
        }
    }

    /** Returns why the directory has a hunt to which no run of this subject can be added. */
    static Optional<String> whyClosed(Path directory, HuntSubject subject) {
        if (!Files.exists(directory.resolve(HuntJson.FILE))) {
            return Optional.empty();
        }
        HuntJson.Origin earlier = HuntJson.origin(directory);
        if (!earlier.subject().isSameAs(subject)) {
            List<String> differences = subject.differences(earlier.subject());
            return Optional.of(
                    "differs in " + (differences.isEmpty() ? "its store" : String.join(" and ", differences)));
        }
        return earlier.runs() < Suite.RUNS_MAX ? Optional.empty() : Optional.of("has as many runs as a hunt can have");
    }

    private void load() throws IOException {
        if (Files.exists(directory.resolve(HuntJson.FILE))) {
            effort = HuntJson.origin(directory).effortSoFar();
        }
        campaign.campaign().runs().forEach(run -> runs.put(run.name(), read(run)));
        for (Path finding : FileTrees.entries(directory.resolve(FINDINGS))) {
            if (Files.exists(finding.resolve(ShrunkFinding.FILE))) {
                shrunk.put(
                        finding.getFileName().toString(),
                        HuntJson.read(finding.resolve(ShrunkFinding.FILE), ShrunkFinding.class));
            }
        }
        write();
    }

    private HuntedRun read(CampaignRun run) {
        Path file = campaign.place(run.name()).resolve(RunFeatures.FILE);
        RunFeatures features = Files.exists(file) ? HuntJson.read(file, RunFeatures.class) : RunFeatures.NONE;
        Triage triage = campaign.triage(run);
        return judgement(run.seed())
                .filter(any -> run.ending() != Ending.MISSING)
                .map(judgement -> HuntedRun.judged(run, triage, judgement, features))
                .orElseGet(() -> HuntedRun.unjudged(run, triage, failure(run), features));
    }

    private String failure(CampaignRun run) {
        try (var lines = Files.newBufferedReader(place(run.seed()).resolve(CampaignDirectory.FAILURE))) {
            return Optional.ofNullable(lines.readLine())
                    .orElse(run.sentence())
                    .replaceFirst("^([\\w.$]+(Exception|Failure): )+", "");
        } catch (IOException noFailure) {
            return run.sentence();
        }
    }

    Optional<Judgement> judgement(long seed) {
        return Optional.of(place(seed).resolve(Reports.RESULT))
                .filter(Files::exists)
                .map(JudgementFile::read);
    }

    Path path() {
        return directory;
    }

    Path place(long seed) {
        return campaign.place(CampaignRun.drawnName(seed));
    }

    Path place(HuntFinding finding) {
        return directory.resolve(FINDINGS).resolve(finding.name());
    }

    HuntState state() {
        return new HuntState(
                subject,
                firstSeed,
                campaign.campaign(),
                List.copyOf(runs.values()),
                campaign.triage(),
                Map.copyOf(shrunk),
                campaign.coverage(),
                campaign.untested(),
                effort);
    }

    HuntLead lead() {
        return new HuntLead(state(), directory, running, command, classPath);
    }

    void offer(String resumingCommand, String storeClassPath) throws IOException {
        command = resumingCommand;
        classPath = storeClassPath;
        markRunning(true);
    }

    void markRunning(boolean isRunning) throws IOException {
        running = isRunning;
        write();
    }

    /** Returns the seeds of runs that were judged just before the process was killed, and so lack their features. */
    List<Long> unrecorded() {
        return runs.values().stream()
                .filter(run -> run.ending() != Ending.MISSING)
                .map(HuntedRun::seed)
                .filter(seed -> isJudged(seed) && !Files.exists(place(seed).resolve(RunFeatures.FILE)))
                .toList();
    }

    /** Returns whether the run of this seed is to be done again. */
    boolean isLeft(long seed) {
        return campaign.left().contains(CampaignRun.drawnName(seed));
    }

    boolean isJudged(long seed) {
        return Files.exists(place(seed).resolve(Reports.RESULT));
    }

    /** Returns the new, empty directory of the run. The files show it as missing until it ends, in case Minos is killed. */
    Path begin(long seed) throws IOException {
        runs.remove(CampaignRun.drawnName(seed));
        Path place = campaign.beginDrawn(subject.target(), seed);
        campaign.campaign().runs().stream()
                .filter(run -> run.seed() == seed)
                .forEach(run -> runs.put(run.name(), read(run)));
        write();
        return place;
    }

    /** A sweep goes on with the crash points that the hunt has not tried yet. */
    void writeScenario(long seed, DrawnScenario drawn) throws IOException {
        List<String> swept = drawn.scenario().sweep().isZero()
                ? List.of()
                : SweptPoints.in(directory).ids();
        String text = drawn.text() + (swept.isEmpty() ? "" : "swept: " + swept + "\n");
        Artifacts.replace(place(seed).resolve(SCENARIO), text);
    }

    /** @param scenario empty if none could be drawn */
    HuntedRun end(long seed, Optional<DrawnScenario> scenario, Duration took, boolean keepHistory) throws IOException {
        String name = CampaignRun.drawnName(seed);
        Optional<Judgement> judged = scenario.flatMap(any -> judgement(seed));
        HuntJson.write(
                place(seed).resolve(RunFeatures.FILE),
                scenario.map(drawn -> RunFeatures.of(
                                took.toMillis(),
                                drawn,
                                judged,
                                subject.machineLacks(),
                                RunPairs.of(place(seed), drawn.scenario(), judged, subject.conditions())))
                        .orElse(new RunFeatures(took.toMillis(), List.of(), List.of(), subject.machineLacks())));
        SweptPoints swept = SweptPoints.in(place(seed));
        if (!swept.ids().isEmpty()) {
            SweptPoints.in(directory).then(swept).writeTo(directory);
        }
        campaign.end(name);
        HuntedRun run = read(campaign.campaign().runs().stream()
                .filter(each -> each.name().equals(name))
                .findFirst()
                .orElseThrow());
        runs.remove(name);
        List<HuntedRun> others = List.copyOf(runs.values());
        runs.put(name, run);
        write();
        RunPruning.prune(place(seed), run, others, keepHistory);
        return run;
    }

    /** Judges the history of a run that has ended without a result. */
    void concludeAbandoned(long seed) throws IOException {
        if (!isJudged(seed)) {
            AbandonedRun.conclude(place(seed), campaign.triage().baseline());
        }
    }

    /** Returns whether any run has a violation that the baseline does not accept, also if the disk is full. */
    boolean hasNewViolation() {
        campaign.recordWithoutWriting();
        return campaign.campaign().outcome() == Ending.INVALID;
    }

    /** Removes a run that was judged, and that the time limit has kept from a verdict. A longer hunt draws it again. */
    void drop(long seed, Duration took) throws IOException {
        campaign.withdraw(CampaignRun.drawnName(seed));
        Files.deleteIfExists(place(seed).resolve(Reports.RESULT));
        FileTrees.delete(place(seed));
        runs.remove(CampaignRun.drawnName(seed));
        campaign.dropDrawn(seed);
        replaceEffort(effort.plus(HuntEffort.outsideRuns(took)));
    }

    /** It is written with the next change. */
    void addEffort(HuntEffort more) {
        effort = effort.plus(more);
    }

    void replaceEffort(HuntEffort all) throws IOException {
        effort = all;
        write();
    }

    /** Returns the finding's new, empty directory. */
    Path beginShrinking(HuntFinding finding) throws IOException {
        FileTrees.delete(place(finding));
        return Files.createDirectories(place(finding));
    }

    void endShrinking(HuntFinding finding, ShrunkFinding result) throws IOException {
        HuntJson.write(place(finding).resolve(ShrunkFinding.FILE), result);
        shrunk.put(finding.name(), result);
        write();
    }

    private void write() throws IOException {
        HuntLead lead = lead();
        HuntJson.write(directory.resolve(HuntJson.FILE), HuntJson.of(lead.hunt()));
        Reports.replace(directory.resolve(PAGE), HuntPage.of(lead));
        campaign.openSummaryWith(HuntPage.summary(lead));
    }

    @Override
    public void close() {
        try (campaign) {
            if (running) markRunning(false);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
