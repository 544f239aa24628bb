package io.minos.scenarios.hunt;

import com.fasterxml.jackson.databind.JsonNode;
import io.minos.checker.history.HarnessFailure;
import io.minos.reports.Reports;
import io.minos.reports.finding.Baseline;
import io.minos.reports.plot.Units;
import io.minos.reports.text.NextCommands;
import io.minos.scenarios.campaign.CampaignDirectory;
import io.minos.scenarios.campaign.CampaignRun;
import io.minos.scenarios.installation.Launcher;
import io.minos.scenarios.pool.Ending;
import io.minos.scenarios.shrink.ShrinkResult;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;

/**
 * What the page, the summary and the console say first: one verdict, then a sentence and the next command for each
 * finding. Paths are as the user gave them, so the commands work where the hunt was started.
 *
 * @param command resumes the hunt, given a time limit; empty if no command line started the hunt
 * @param classPath the value of {@code --classpath} that the store needs; empty if it needs none
 */
record HuntLead(HuntState hunt, Path directory, boolean running, String command, String classPath) {
    private static final int MORE_MINUTES = 30;

    /**
     * One thing to know, and what to do about it. Any part may be empty.
     *
     * @param report the path of its evidence, from the hunt's directory
     */
    record Point(String label, String sentence, String report, String purpose, String command) {}

    /** A hunt that is under way has no verdict yet, unless it has a violation. */
    String word() {
        return running && hunt.campaign().ending() != Ending.INVALID
                ? "RUNNING"
                : hunt.campaign().ending().name();
    }

    String verdict() {
        return !running
                ? HuntText.ending(hunt)
                : hunt.campaign().ending() == Ending.INVALID
                        ? HuntText.found(hunt) + " The hunt is still running."
                        : "No violation has been found in "
                                + Units.count(hunt.runs(Ending.VALID).size(), "checked run") + " so far.";
    }

    List<Point> points() {
        List<Point> points = new ArrayList<>();
        hunt.fresh().forEach(finding -> points.add(point("New", finding, false)));
        hunt.known()
                .forEach(finding -> points.add(
                        point("Known", finding, hunt.triage().baseline().given())));
        hunt.toConfirm().forEach(run -> points.add(pointToConfirm(run)));
        if (!running) {
            obstacle().forEach(points::add);
            if (hunt.fresh().isEmpty() && hunt.campaign().outcome() != Ending.FAILED && !command.isEmpty()) {
                points.add(new Point(
                        "",
                        "",
                        "",
                        "Hunt for " + MORE_MINUTES + " more minutes",
                        command + " --time-limit " + (hunt.spent().toMinutes() + MORE_MINUTES) + "m"));
            }
        }
        return points;
    }

    private Point point(String kind, HuntFinding finding, boolean accepted) {
        String label = kind + ": " + finding.title() + ", in "
                + Units.count(finding.runs().size(), "run");
        String note = finding.item().note();
        String sentence = finding.sentence() + (note.isEmpty() ? "" : " " + note + (note.endsWith(".") ? "" : "."));
        String report = finding.firstRun().path() + "/" + Reports.HTML;
        String id = NextCommands.quoted(finding.id());
        if (accepted) {
            return new Point(label, sentence, report, "", "");
        } else if (finding.item().finding().knownBug() != null) {
            Baseline baseline = hunt.triage().baseline();
            return new Point(
                    label,
                    sentence,
                    report,
                    "Accept it, and give later hunts the same --baseline",
                    Launcher.command("accept ") + path("") + " --baseline "
                            + NextCommands.quoted(baseline.given() ? baseline.file() : "baseline.yaml") + " --only "
                            + id
                            + " --reason 'known bug'");
        }
        List<String> tried = hunt.directories(finding).stream()
                .map(name -> HuntDirectory.FINDINGS + "/" + name)
                .toList();
        NextCommands next = NextCommands.withClassPath(classPath);
        // A finding that never recurred makes no regression test.
        return tried.stream()
                .filter(shrunk -> shrinkResultHas(shrunk, "repeated"))
                .findFirst()
                .map(shrunk -> new Point(
                        label,
                        sentence,
                        report,
                        (shrinkResultHas(shrunk, "finished") ? "It is shrunk" : "It is partly shrunk")
                                + ". Save it as a regression test",
                        next.line("regression", directory.resolve(shrunk), "ci/regressions")))
                .orElseGet(() -> new Point(
                        label,
                        sentence,
                        report,
                        tried.isEmpty() ? "Shrink it" : "The hunt could not repeat it. Shrink it for longer",
                        next.line("shrink", directory.resolve(finding.firstRun().path()), "--finding", finding.id())));
    }

    private Point pointToConfirm(CampaignRun run) {
        String place = CampaignDirectory.RUNS + "/" + run.name() + "/";
        return new Point(
                "A possible bug, with seed " + run.seed(),
                String.join("; ", run.toConfirm()) + ".",
                place + Reports.HTML,
                "Read the logs, and run it again",
                Launcher.command("run ") + path(place + HuntDirectory.SCENARIO) + " --seed " + run.seed()
                        + NextCommands.withClassPath(classPath).classPathOption());
    }

    private boolean shrinkResultHas(String shrunk, String flag) {
        try {
            return HuntJson.read(directory.resolve(shrunk).resolve(ShrinkResult.FILE), JsonNode.class)
                    .path(flag)
                    .asBoolean();
        } catch (HarnessFailure shrinkingFailed) {
            return false;
        }
    }

    /** Returns the commonest reason why runs had no verdict, if such runs decide the exit code. */
    private Stream<Point> obstacle() {
        Ending outcome = hunt.campaign().outcome();
        if (outcome == Ending.UNKNOWN && !hunt.toConfirm().isEmpty()) return Stream.empty();
        Stream<List<HuntedRun>> groups = outcome == Ending.UNKNOWN
                ? hunt.unknownByCause().values().stream()
                : Stream.of(hunt.runs(Ending.FAILED)).filter(runs -> outcome == Ending.FAILED && !runs.isEmpty());
        return groups.max(Comparator.comparingInt(List::size)).stream()
                .map(runs -> new Point(
                        outcome == Ending.UNKNOWN
                                ? HuntText.undecided(runs.get(0).cause(), runs)
                                : "Minos failed, in " + Units.count(runs.size(), "run"),
                        "The first of these runs says: " + runs.get(0).reason(),
                        runs.get(0).path() + "/"
                                + (outcome == Ending.UNKNOWN ? Reports.HTML : CampaignDirectory.FAILURE),
                        "",
                        ""));
    }

    private String path(String inside) {
        return NextCommands.quoted(directory.resolve(inside).toString());
    }
}
