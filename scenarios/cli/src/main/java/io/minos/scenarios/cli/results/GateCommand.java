package io.minos.scenarios.cli.results;

import io.minos.format.output.Artifacts;
import io.minos.reports.gate.Decision;
import io.minos.reports.gate.Draft;
import io.minos.reports.gate.Evidence;
import io.minos.reports.gate.Gate;
import io.minos.reports.gate.GateReports;
import io.minos.reports.gate.Policy;
import io.minos.reports.gate.Policy.Performance;
import io.minos.reports.runs.CandidatePattern;
import io.minos.reports.runs.RecordedRun;
import io.minos.reports.runs.RecordedRuns;
import io.minos.scenarios.campaign.CampaignPlans;
import io.minos.scenarios.cli.common.BaselineOption;
import io.minos.scenarios.cli.common.FileFormat;
import io.minos.scenarios.cli.common.StoreCommand;
import io.minos.scenarios.cli.common.VerboseOption;
import io.minos.scenarios.gate.BuildAttribution;
import io.minos.scenarios.gate.GateEvidence;
import io.minos.scenarios.gate.PolicyFile;
import io.minos.scenarios.gate.PolicyText;
import io.minos.scenarios.launch.Destination;
import io.minos.scenarios.os.terminal.PlainText;
import io.minos.scenarios.scenario.ScenarioException;
import io.minos.scenarios.scenario.ScenarioFile;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import java.util.Collection;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

@Command(
        name = "gate",
        description = "Decides whether a build can ship, from a policy and its runs.",
        footer = {
            "  minos gate policy.yaml runs --candidate bin/etcd --out gate",
            "  minos gate policy.yaml runs --candidate mystore.yaml   # the files it starts",
            "  minos gate policy.yaml runs --candidate suite.yaml --baseline baseline.yaml",
            "  minos gate --init runs --out policy.yaml               # a first policy",
            "",
            "Exit codes: 0 ship, 1 do not ship, 2 not enough evidence,",
            "  254 usage error or invalid policy, 255 harness error."
        })
public final class GateCommand extends StoreCommand {
    @Parameters(
            arity = "1..*",
            paramLabel = "FILE",
            description = "The policy (a YAML file), then the directories to search for runs. With --init, give only "
                    + "the directories.")
    private List<Path> files = List.of();

    @Option(
            names = "--out",
            paramLabel = "DIR",
            description = "Write reports to this directory, replacing earlier ones (default: no reports). With "
                    + "--init: write the policy to this new file, and its schema beside it (default: standard "
                    + "output).")
    private @Nullable Path out;

    @Option(
            names = "--candidate",
            paramLabel = "BUILD",
            description = "The build that ships: the path of its program, a scenario or suite file that starts it, a "
                    + "target such as etcd:PATH, or a store's name with an optional version and @SHA-256. Repeat it "
                    + "for each target.")
    private List<String> candidates = List.of();

    @Option(
            names = "--init",
            description = "Generate a policy that these runs, and future campaigns like them, satisfy.")
    private boolean init;

    @Mixin
    private BaselineOption accepted = new BaselineOption();

    @Mixin
    private VerboseOption verbose = new VerboseOption();

    @Override
    protected int perform() throws IOException {
        if (init) {
            return drafted();
        }
        if (out != null) {
            GateReports.withdraw(out);
        }
        if (files.size() < 2) {
            throw new ScenarioException(
                    "gate needs a policy and at least one directory with runs; --init writes a policy");
        }
        if (Files.isDirectory(files.get(0))) {
            throw new ScenarioException(files.get(0) + " is a directory; give the policy first, and then the runs");
        }
        String yaml = ScenarioFile.text(files.get(0));
        List<Path> directories = files.subList(1, files.size());
        Policy policy = PolicyFile.parse(files.get(0).toString(), yaml, check -> hasRun(check, directories))
                .accepting(accepted.read());
        CandidateOption given = CandidateOption.parse(candidates, !classpath.isEmpty());
        directories.forEach(GateCommand::check);
        List<RecordedRun> baseline = baseline(policy.performance(), directories);
        if (out != null) {
            Destination.shared(out, GateReports.OWN);
        }
        Attributed runs = attribute(given, policy.targets().keySet(), directories, baseline);
        Decision decision = Gate.decide(policy, runs.evidence(), runs.picks(), Clock.systemUTC());
        GateText.print(terminal(), decision);
        if (out != null) {
            GateReports.write(
                    out,
                    decision,
                    finding -> PolicyFile.line(yaml, finding),
                    warning -> spec.commandLine().getErr().println("minos: " + warning));
            terminal().println("report " + out.resolve(GateReports.HTML));
        }
        return decision.verdict().exitCode();
    }

    /** Deletes the reports of an earlier decision, also if the command line that names them cannot be parsed. */
    public static void withdraw(List<String> words) throws IOException {
        for (int i = 1; i < words.size() && !words.contains("--init"); i++) {
            if (words.get(i - 1).equals("--out") || words.get(i).startsWith("--out=")) {
                GateReports.withdraw(Path.of(words.get(i).replaceFirst("^--out=", "")));
            }
        }
    }

    private static boolean hasRun(String check, List<Path> directories) {
        return RecordedRuns.asFound(
                        directories.stream().filter(Files::isDirectory).toList())
                .runs()
                .stream()
                .flatMap(run -> run.judgement().checks().stream())
                .anyMatch(result -> result.check().equals(check));
    }

    private record Attributed(Evidence evidence, List<CandidatePattern> picks) {}

    /** Reads the runs, and compares their builds with the candidates' files. */
    private static Attributed attribute(
            CandidateOption given, Collection<String> targets, List<Path> directories, List<RecordedRun> baseline) {
        RecordedRuns found = GateEvidence.runsIn(directories);
        var attribution = new BuildAttribution(
                given.builds(),
                Stream.concat(targets.stream().map(CandidatePattern::parse), given.names().stream())
                        .toList(),
                found.runs(),
                CandidateOption::settingsOf);
        return new Attributed(
                GateEvidence.of(
                        attribution.applyTo(found, CampaignPlans.of(directories, found)),
                        directories,
                        attribution.applyTo(baseline)),
                Stream.concat(attribution.picks().stream(), given.names().stream())
                        .toList());
    }

    private int drafted() throws IOException {
        files.forEach(GateCommand::check);
        Attributed runs =
                attribute(CandidateOption.parse(candidates, !classpath.isEmpty()), List.of(), files, List.of());
        Draft draft = Draft.of(runs.evidence(), runs.picks());
        if (draft.candidates().isEmpty() && candidates.isEmpty()) { // The runs of an earlier build will do.
            draft = Draft.of(GateEvidence.in(files, List.of()), List.of());
        }
        if (draft.candidates().isEmpty()) {
            throw new ScenarioException("--init found no run that counts"
                    + (candidates.isEmpty() ? "" : " for " + String.join(", ", candidates))
                    + ": give it VALID or INVALID runs without a planted bug, and for "
                    + "simulations --candidate simulator");
        }
        if (draft.candidates().size() > 1
                && draft.policy().scenarios().isEmpty()
                && draft.policy().hunt().runs() == 0) {
            throw new ScenarioException("--init found no scenario that every target has run, and a policy's demands "
                    + "hold for each target: draft one policy for each, with --candidate");
        }
        draft.warnings()
                .forEach(warning -> spec.commandLine().getErr().println("minos: warning: " + PlainText.line(warning)));
        String policy = PolicyText.of(draft, accepted.read());
        if (out == null) {
            PlainText.document(terminal(), FileFormat.POLICY.pointerToInstallation() + policy);
            terminal().flush();
        } else if (Files.exists(out)) {
            throw new ScenarioException(out + " exists already; --out names a new file");
        } else {
            Destination.check(out);
            Artifacts.create(out, FileFormat.POLICY.pointer() + policy);
            FileFormat.POLICY.writeSchemaBeside(out, terminal());
            terminal().println("policy " + out);
        }
        return 0;
    }

    private static void check(Path directory) {
        if (!Files.isDirectory(directory)) {
            throw new ScenarioException("there is no directory " + directory);
        }
    }

    private static List<RecordedRun> baseline(@Nullable Performance performance, List<Path> directories) {
        if (performance == null) {
            return List.of();
        }
        Path baseline = Path.of(performance.baseline());
        for (Path directory : directories) {
            if (absolute(baseline).startsWith(absolute(directory))) {
                throw new ScenarioException("the baseline " + baseline + " lies in " + directory
                        + ", so its runs would count for the new release: name the directories of the new runs");
            }
        }
        return RecordedRuns.asFound(List.of(baseline)).runs();
    }

    private static Path absolute(Path path) {
        return path.toAbsolutePath().normalize();
    }
}
