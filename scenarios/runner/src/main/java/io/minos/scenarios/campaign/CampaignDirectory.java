package io.minos.scenarios.campaign;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.minos.checker.history.HarnessFailure;
import io.minos.checker.history.index.RunEnd;
import io.minos.checker.judge.BoundedJson;
import io.minos.checker.judge.JudgementFile;
import io.minos.checker.rule.linear.CrossCheck;
import io.minos.checker.verdict.ApiCoverage;
import io.minos.checker.verdict.Judgement;
import io.minos.reports.FileProblem;
import io.minos.reports.Reports;
import io.minos.reports.document.Markup;
import io.minos.reports.finding.Baseline;
import io.minos.reports.finding.Triage;
import io.minos.reports.runs.Provenance;
import io.minos.reports.runs.RecordedRuns;
import io.minos.scenarios.os.FileTrees;
import io.minos.scenarios.pool.Ending;
import io.minos.scenarios.scenario.ScenarioException;
import io.minos.scenarios.sweep.AbandonedRun;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.channels.FileChannel;
import java.nio.channels.OverlappingFileLockException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Instant;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Where a campaign writes: a directory for each run, and the results of all, which are whole at any moment. What has ended is read
 * from the runs themselves, so that whatever broke a campaign off, it goes on where it stopped. One process has it at a time.
 */
public final class CampaignDirectory implements AutoCloseable {
    public static final String RUNS = "runs";
    /** The file by which a run is known to be a hunt's. */
    public static final String HUNT_RUN = "hunt-run.json";
    /** What a run leaves when Minos fails. */
    public static final String FAILURE = "failure.log";

    private static final String LOCK = ".lock";
    private static final String FIRST_ATTEMPT = "unknown-1.html";
    private static final ObjectMapper JSON = new ObjectMapper(BoundedJson.factory());

    private final Path directory;
    private final FileChannel lock;
    /** By target, the sum of the coverage tables of the runs that {@link #inCoverage} names. */
    private final Map<String, ApiCoverage> coverage = new TreeMap<>();

    private final Set<String> inCoverage = new HashSet<>();
    private final Baseline baseline;
    private final CampaignFindings findings;
    /** The runs that were repeated after an undecided attempt. */
    private final Set<String> retried = new TreeSet<>();
    /** The runs in which Knossos contradicted Minos. A rerun has another history, and would hide that. */
    private final Set<String> disputed = new TreeSet<>();
    /** By judged run, the faults that it could not have, with the reasons. */
    private final Map<String, Map<String, String>> untested = new TreeMap<>();

    private CampaignState campaign;
    /** What a hunt puts at the top of the summary; empty for the campaign's own verdict and findings. */
    private Optional<Markup> summaryOpening = Optional.empty();

    private CampaignDirectory(Path directory, FileChannel lock, CampaignState campaign, Baseline baseline) {
        this.directory = directory;
        this.lock = lock;
        this.campaign = campaign;
        this.baseline = baseline;
        this.findings = new CampaignFindings(baseline);
    }

    /**
     * @param directory new, empty, or of the same campaign, which then goes on
     * @throws ScenarioException one line: it is none of these, or another process is at work there
     */
    public static CampaignDirectory open(Path directory, CampaignState planned) {
        return open(directory, planned, Baseline.NONE);
    }

    /** Does the same with a baseline, which also applies to the runs that have ended already. */
    public static CampaignDirectory open(Path directory, CampaignState planned, Baseline baseline) {
        try {
            if (!Files.isDirectory(directory)) {
                Files.createDirectories(directory); // which refuses a link to a directory
            }
            var opened = new CampaignDirectory(directory, lock(directory), planned, baseline);
            try {
                opened.takeUp();
                return opened;
            } catch (IOException | RuntimeException e) {
                opened.close();
                throw e;
            }
        } catch (HarnessFailure e) {
            throw new ScenarioException(e.getMessage());
        } catch (IOException e) {
            throw new ScenarioException(
                    "nothing can be written to " + FileProblem.in(e).orElseGet(() -> directory + ": " + e.getMessage())
                            + "; give another directory");
        }
    }

    /** Returns the runs of the campaign in a directory, which need not have one, without opening it. */
    public static List<CampaignRun> runsIn(Path directory) {
        Path file = directory.resolve(CampaignState.FILE);
        return Files.exists(file) ? CampaignState.read(file).runs() : List.of();
    }

    /** Returns the campaigns at any place below a directory, in the order of their paths. */
    public static List<Path> below(Path directory) throws IOException {
        return !Files.isDirectory(directory)
                ? List.of()
                : RecordedRuns.directoriesIn(directory).stream()
                        .filter(each -> Files.exists(each.resolve(CampaignState.FILE)))
                        .toList();
    }

    /**
     * Moves a campaign to a place that does not exist yet, or in place of an older campaign.
     *
     * @throws ScenarioException if one of them is running, or something else is in that place
     */
    public static void move(Path directory, Path place) {
        try (FileChannel moved = lock(directory)) {
            if (Files.exists(place.resolve(CampaignState.FILE))) {
                lock(place).close();
                FileTrees.delete(place);
            }
            Files.createDirectories(place.toAbsolutePath().getParent());
            Files.move(directory, place);
        } catch (IOException e) {
            throw new ScenarioException(directory + " cannot be moved to " + place + " ("
                    + FileProblem.in(e).orElse(e.toString()) + "); give another directory");
        }
    }

    private static FileChannel lock(Path directory) throws IOException {
        FileChannel channel =
                FileChannel.open(directory.resolve(LOCK), StandardOpenOption.CREATE, StandardOpenOption.WRITE);
        try {
            if (channel.tryLock() != null) {
                return channel;
            }
        } catch (OverlappingFileLockException e) {
            // this process has it
        }
        channel.close();
        throw new ScenarioException(
                "another campaign is running in " + directory + "; let it end, or give another directory");
    }

    private void takeUp() throws IOException {
        Path file = directory.resolve(CampaignState.FILE);
        if (Files.exists(file)) {
            CampaignState earlier = CampaignState.read(file);
            if (!earlier.continues(campaign)) {
                throw new ScenarioException(directory
                        + (earlier.isHunt()
                                ? " has a hunt of another store, build or shard, or with other options; give another directory"
                                : " has a campaign of another suite or shard; give another directory"));
            }
            if (campaign.isHunt()) {
                campaign = campaign.withRuns(union(Stream.of(earlier, campaign), campaign.shard()))
                        .withShards(earlier.mergedShards().stream());
            }
            // A run that may have shown a bug stays on record if it is deleted: a rerun must not take its place.
            Map<String, CampaignRun> kept = new HashMap<>();
            for (CampaignRun run : earlier.runs()) {
                boolean isOpen =
                        run.ending() == Ending.MISSING && !run.started().isEmpty();
                LostRuns.record(run, place(run.name()))
                        .or(() -> run.ending() == Ending.INVALID || isOpen ? Optional.of(run) : Optional.empty())
                        .ifPresent(record -> kept.put(run.name(), record));
            }
            campaign = campaign.with(run -> kept.getOrDefault(run.name(), run));
        } else if (!FileTrees.entries(directory).stream().allMatch(entry -> entry.endsWith(LOCK))) {
            throw new ScenarioException(
                    directory + " is not empty; give a directory that is new or empty, or one of this campaign");
        }
        campaign = campaign.with(
                run -> run.shard() == campaign.shard().index() ? asRecorded(run) : run.ended(Ending.ELSEWHERE, ""));
        write();
    }

    /** Returns the runs of some hunts, each once, as planned for this shard. */
    static List<CampaignRun> union(Stream<CampaignState> hunts, Shard shard) {
        Map<String, CampaignRun> byName = new LinkedHashMap<>();
        hunts.forEach(hunt -> hunt.runs().forEach(run -> byName.putIfAbsent(run.name(), run.in(shard.index()))));
        return List.copyOf(byName.values());
    }

    /** A judgement that cannot be read ends the campaign before it begins: nothing that may be a violation is done again and lost. */
    private CampaignRun asRecorded(CampaignRun run) {
        Path place = place(run.name());
        Optional<Judgement> judged = judgement(place).filter(found -> !isToRepeat(found, baseline));
        if (judged.isPresent()) {
            Judgement judgement = judged.get();
            if (!judgement.coverage().isEmpty() && inCoverage.add(run.name())) {
                coverage.merge(run.target(), judgement.coverage(), (sum, one) -> ApiCoverage.merge(List.of(sum, one)));
            }
            if (Files.exists(place.resolve(FIRST_ATTEMPT))) {
                retried.add(run.name());
            }
            if (CrossCheck.in(judgement.checks()).stream().anyMatch(CrossCheck::isDisputed)) {
                disputed.add(run.name());
            }
            untested.put(run.name(), untestedIn(place, judgement));
            return findings.judged(run, judgement);
        } else if (run.ending() == Ending.INVALID) {
            return findings.deleted(run);
        } else if (run.ending() == Ending.UNKNOWN) {
            return run;
        }
        return Files.exists(place.resolve(FAILURE))
                ? run.ended(Ending.FAILED, "Minos failed: see " + FAILURE + " in its directory.")
                : run;
    }

    private Optional<Judgement> judgement(Path place) {
        try {
            Path result = place.resolve(Reports.RESULT);
            return Files.exists(result)
                    ? Optional.of(JudgementFile.read(result))
                    : AbandonedRun.conclude(place, baseline);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Returns whether a run was interrupted before it had shown anything, so that it is done again. */
    public static boolean isToRepeat(Judgement judgement, Baseline baseline) {
        return judgement.run().containsKey(RunEnd.UNFINISHED)
                && !judgement.failed()
                && !AbandonedRun.matters(judgement, baseline);
    }

    /** Takes down how the runs that have begun have ended, if the disk is full, and writes nothing about them. */
    public void recordWithoutWriting() {
        campaign = campaign.with(run -> run.ending() == Ending.MISSING ? asRecorded(run) : run);
    }

    /** A scenario's fault is skipped by the plan, but a hunt never draws one that its machine does not allow. */
    private static Map<String, String> untestedIn(Path place, Judgement judgement) {
        Map<String, String> reasons = new TreeMap<>(new Provenance(judgement.run()).skipReasons());
        try {
            BoundedJson.read(JSON, place.resolve(HUNT_RUN), JsonNode.class)
                    .path("machineLacks")
                    .properties()
                    .forEach(lack -> reasons.put(lack.getKey(), lack.getValue().asText()));
        } catch (IOException e) {
            // The run is no hunt's. If the file is damaged, the hunt refuses it.
        }
        return reasons;
    }

    /** Returns the faults that the judged runs could not have. */
    public UntestedFaults untested() {
        return new UntestedFaults(List.copyOf(untested.values()));
    }

    /** Returns the directory of a run. */
    public Path place(String name) {
        return directory.resolve(RUNS).resolve(name);
    }

    public CampaignState campaign() {
        return campaign;
    }

    /** Returns the new and the known findings of all runs. */
    public Triage triage() {
        return findings.of(campaign);
    }

    /** Returns those of one run. */
    public Triage triage(CampaignRun run) {
        return findings.of(run);
    }

    /** The names of this campaign's runs that have no judgement yet. */
    public Set<String> left() {
        return campaign.runs().stream()
                .filter(run -> run.ending() == Ending.MISSING || run.ending() == Ending.FAILED)
                .map(CampaignRun::name)
                .filter(name -> !disputed.contains(name))
                .collect(Collectors.toSet());
    }

    /** Records that a run begins, and returns its new directory, in place of what was left when it was broken off. */
    public Path begin(String run) {
        Path place = emptied(run);
        setBegun(run, Instant.now().toString());
        return place;
    }

    /** Records that Minos itself is about to delete a run that has not ended, which may then be done again. */
    public void withdraw(String run) {
        setBegun(run, "");
    }

    private void setBegun(String run, String time) {
        campaign = campaign.with(each -> each.name().equals(run) ? each.begunAt(time) : each);
        write();
    }

    Path emptied(String run) {
        try {
            FileTrees.delete(place(run));
            Files.createDirectories(place(run));
            return place(run);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Adds the run of a seed to a hunt, or plans it anew, and returns its empty directory. */
    public Path beginDrawn(String target, long seed) {
        CampaignRun drawn = CampaignRun.drawn(target, seed, campaign.shard().index());
        campaign = campaign.withRuns(
                Stream.concat(without(drawn.name()), Stream.of(drawn)).toList());
        return begin(drawn.name());
    }

    /** Takes a run that has not ended out of a hunt. */
    public void dropDrawn(long seed) {
        campaign = campaign.withRuns(without(CampaignRun.drawnName(seed)).toList());
        write();
    }

    private Stream<CampaignRun> without(String name) {
        return campaign.runs().stream().filter(run -> !run.name().equals(name));
    }

    /** Returns the sum of the API coverage of all runs. */
    public ApiCoverage coverage() {
        return ApiCoverage.merge(List.copyOf(coverage.values()));
    }

    /** Takes down how a run ended. */
    public void end(String run) {
        List<CampaignRun> runs = campaign.runs();
        int index = runs.stream().map(CampaignRun::name).toList().indexOf(run);
        try {
            if (index >= 0 && Files.exists(place(run).resolve(Reports.RESULT))) {
                SuiteMembership.in(campaign, index).write(place(run));
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        if (index >= 0 && campaign.isHunt()) {
            // A hunt lists its runs as they end, so that the first run of a finding stays the first.
            campaign = campaign.withRuns(
                    Stream.concat(without(run), Stream.of(runs.get(index))).toList());
        }
        campaign = campaign.with(each -> each.name().equals(run) ? asRecorded(each) : each);
        write();
    }

    /**
     * Records the ending of every run, and the inputs that do not count.
     *
     * @param lost by name, the runs that are on record without a result, and that no rerun replaces
     */
    CampaignState conclude(List<String> unusable, Map<String, CampaignRun> lost) {
        List<CampaignRun> runs = campaign.runs().stream()
                .map(run -> asRecorded(lost.getOrDefault(run.name(), run)))
                .toList();
        campaign = new CampaignState(
                campaign.formatVersion(),
                campaign.suite(),
                campaign.suiteSha256(),
                campaign.shard(),
                runs,
                unusable,
                campaign.mergedShards(),
                campaign.repeatRates());
        write();
        return campaign;
    }

    /** Begins the summary with this from now on, in place of the campaign's verdict and findings. */
    public void openSummaryWith(Markup opening) throws IOException {
        summaryOpening = Optional.of(opening);
        writeSummary(triage(), untested().sentences());
    }

    private void writeSummary(Triage triage, List<String> gaps) throws IOException {
        Reports.replace(
                directory.resolve(Reports.SUMMARY),
                new CampaignSummary(new Markup(), campaign, triage).markdown(summaryOpening, retried, coverage, gaps));
    }

    private void write() {
        Triage triage = triage();
        List<String> gaps = untested().sentences();
        try {
            Reports.replace(directory.resolve(CampaignState.FILE), campaign.toJson(triage));
            writeSummary(triage, gaps);
            Reports.replace(directory.resolve(Reports.JUNIT), CampaignJunit.xml(campaign, findings, gaps));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    @Override
    public void close() {
        try {
            lock.close();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
