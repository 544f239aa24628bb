package io.minos.scenarios.shrink.regression;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.dataformat.yaml.YAMLMapper;
import io.minos.checker.history.Quantity;
import io.minos.format.YamlOutput;
import io.minos.format.output.Artifacts;
import io.minos.reports.FileProblem;
import io.minos.scenarios.os.terminal.PlainText;
import io.minos.scenarios.scenario.Scenario;
import io.minos.scenarios.scenario.ScenarioCopy;
import io.minos.scenarios.scenario.ScenarioException;
import io.minos.scenarios.scenario.ScenarioFile;
import io.minos.scenarios.scenario.StoreTarget;
import io.minos.scenarios.scenario.section.StoreAge;
import io.minos.scenarios.shrink.RepeatRate;
import io.minos.scenarios.shrink.ShrinkResult;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Writes the regression scenario for a shrunk finding. It edits the scenario's text, because a scenario cannot be read
 * while it names the directories of another machine.
 */
public final class RegressionFile {
    private static final int NAME_LENGTH_MAX = 60;
    private static final Pattern ABSOLUTE_PATH = Pattern.compile("(?<=[\\s\"'=:])(/|%2F)(?!dev/|proc/)\\w[^\\s\"']*");

    /** What the user chooses instead of what follows from the finding. */
    public record Choices(Optional<String> name, Optional<String> target, Optional<Integer> repeat) {}

    private final Path shrunk;
    private final JsonNode result;
    private final Checkout checkout;

    /**
     * Reads the result of a shrink.
     *
     * @param shrunk the directory that a shrink or a hunt has written
     * @param root the top of the user's repository
     */
    public RegressionFile(Path shrunk, Path root) {
        this.shrunk = shrunk;
        this.checkout = new Checkout(root.toAbsolutePath().normalize());
        Path file = shrunk.resolve(ShrinkResult.FILE);
        if (!Files.isRegularFile(file)) {
            throw new ScenarioException(shrunk + " has no " + ShrinkResult.FILE
                    + "; give the result of 'minos shrink', or a directory in a hunt's findings");
        }
        this.result = tree(new ObjectMapper(), file);
    }

    private static JsonNode tree(ObjectMapper format, Path file) {
        try {
            return format.readTree(ScenarioFile.text(file));
        } catch (JsonProcessingException e) {
            throw new ScenarioException(file + " is damaged; shrink the run again");
        }
    }

    /** Returns the directory of a run in which the shrunk scenario failed. */
    public Path failingRun() {
        return shrunk.resolve(result.path("failingRun").asText());
    }

    /** Writes a new file into the directory, and returns what to tell the user. */
    public List<String> write(Path directory, Choices choices) {
        if (!result.path("repeated").asBoolean() && choices.repeat().isEmpty()) {
            throw new ScenarioException("the finding in " + shrunk + " never recurred, so its scenario may test"
                    + " nothing; shrink it for longer, or give --repeat");
        }
        String finding = PlainText.line(
                result.path("finding").asText(result.path("fingerprint").asText()));
        String name = choices.name().orElseGet(() -> nameOf(finding));
        if (!name.matches("[A-Za-z0-9-]{1,200}")) {
            throw new ScenarioException("--name must consist of 1 to 200 letters, digits and dashes");
        }
        var rate = new RepeatRate(
                result.at("/repeatRate/failed").asInt(),
                result.at("/repeatRate/runs").asInt());
        if (rate.failed() < 0 || rate.failed() > rate.runs() || rate.runs() > ScenarioFile.REPEAT_MAX) {
            throw new ScenarioException(shrunk.resolve(ShrinkResult.FILE) + " is damaged; shrink the run again");
        }
        int repeat = choices.repeat().orElseGet(() -> Repeats.needed(rate));
        List<String> odds = Stream.concat(
                        Stream.of(Repeats.assurance(rate, repeat)), Repeats.shortfall(rate, repeat).stream())
                .toList();
        String head = "name: " + YamlOutput.quoted(name) + "\ndescription: "
                + YamlOutput.quoted("regression test for " + finding) + "\n# " + String.join("\n# ", odds)
                + "\nrepeat: " + repeat + "\n" + ScenarioFile.REPEAT_RATE + ": {failed: " + rate.failed() + ", runs: "
                + rate.runs() + "}\n";
        Path file = directory.resolve(name + ".yaml");
        String body = portableText(directory.toAbsolutePath().normalize(), choices.target());
        String named = StoreAge.FIELD + ": " + YamlOutput.quoted(ScenarioCopy.STATE);
        boolean hasState = body.contains(named);
        body = body.replace(named, StoreAge.FIELD + ": " + name + ".zip");
        Scenario scenario = ScenarioFile.parse(file.toString(), head + body);
        create(file, head + body);
        List<String> lines = new ArrayList<>(List.of("Wrote " + file + ": " + Quantity.of(repeat, "run") + " on "
                + scenario.cluster().target() + "."));
        lines.addAll(odds);
        if (hasState) lines.add(copyState(directory.resolve(name + ".zip")));
        scenario.cluster()
                .target()
                .file()
                .filter(target -> !target.values().isEmpty())
                .ifPresent(target -> lines.add("It keeps the parameters of the failing run. If your fix is one of "
                        + "them, change it in the file's target."));
        ABSOLUTE_PATH
                .matcher(body)
                .results()
                .map(path -> path.group().replace("%2F", "/"))
                .distinct()
                .forEach(path -> lines.add("It names " + path + ", which another machine may not have."));
        return lines;
    }

    private String copyState(Path to) {
        try {
            Files.copy(shrunk.resolve(ScenarioCopy.STATE), to, StandardCopyOption.REPLACE_EXISTING);
        } catch (IOException e) {
            throw new ScenarioException("the kept state cannot be copied: "
                    + FileProblem.in(e)
                            .orElse(shrunk.resolve(ScenarioCopy.STATE).toString()));
        }
        return "Its nodes start on the files in " + to + ", which belongs into the repository too.";
    }

    private static String nameOf(String finding) {
        String name = finding.toLowerCase(Locale.ROOT).replaceAll("[^a-z0-9]+", "-");
        return name.substring(0, Math.min(name.length(), NAME_LENGTH_MAX)).replaceAll("^-|-$", "");
    }

    private String portableText(Path directory, Optional<String> chosenTarget) {
        Path file = shrunk.resolve(ScenarioCopy.FILE);
        JsonNode scenario = tree(new YAMLMapper(), file);
        String text = ScenarioFile.text(file).replaceAll("(?m)^(#|name:|description:|repeatRate:).*\\R", "");
        StoreTarget before = StoreTarget.parse(scenario.at("/cluster/target").asText());
        StoreTarget target = chosenTarget.map(StoreTarget::parse).orElseGet(() -> checkout.target(before));
        text = replaced(text, "{target: ", before.toString(), target.toString());
        for (String place : Set.copyOf(scenario.path("workloads").findValuesAsText("directory"))) {
            Path here = besideStore(Path.of(place), before, target)
                    .or(() -> checkout.find(Path.of(place)))
                    .orElseThrow(() -> new ScenarioException("a workload of the finding needs " + place
                            + ", which is no part of this checkout; run this at the top of your repository"));
            text = replaced(
                    text,
                    "directory: ",
                    place,
                    "./" + directory.relativize(checkout.root().resolve(here).normalize()));
        }
        return text;
    }

    /** A directory at or below that of the store's file has moved with that file. */
    private static Optional<Path> besideStore(Path place, StoreTarget targetBefore, StoreTarget target) {
        return targetBefore
                .file()
                .map(store -> store.path().getParent())
                .filter(place::startsWith)
                .flatMap(home -> target.file().map(store -> store.path().resolveSibling(home.relativize(place))));
    }

    private String replaced(String text, String field, String before, String after) {
        if (!text.contains(field + YamlOutput.quoted(before))) {
            throw new ScenarioException(shrunk.resolve(ScenarioCopy.FILE)
                    + " is not as Minos wrote it; undo the change, and edit the regression instead");
        }
        return text.replace(field + YamlOutput.quoted(before), field + YamlOutput.quoted(after));
    }

    private static void create(Path file, String text) {
        if (Files.exists(file)) {
            throw new ScenarioException(file + " exists; delete it, or give another --name");
        }
        try {
            if (!Files.isDirectory(file.resolveSibling(""))) {
                Files.createDirectories(file.resolveSibling(""));
            }
            Artifacts.create(file, text);
        } catch (IOException e) {
            throw new ScenarioException(
                    "nothing can be written to " + FileProblem.in(e).orElse(file.toString()));
        }
    }
}
