package io.minos.scenarios.shrink.regression;

import io.minos.reports.Reports;
import io.minos.scenarios.scenario.ScenarioException;
import io.minos.scenarios.scenario.StoreTarget;
import io.minos.scenarios.scenario.section.ConfiguredFile;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.IntStream;

/**
 * Translates the absolute paths of a run, which may have been made in another checkout, into those of this one.
 *
 * @param root the absolute path of the directory in which the user runs Minos
 */
record Checkout(Path root) {
    private static final Pattern PATH_IN_TARGET = Pattern.compile("(?<=[:+])/[^+]*");

    /** Returns the path relative to the root. For one outside, that is its longest ending that exists here. */
    Optional<Path> find(Path path) {
        if (path.startsWith(root)) {
            return Optional.of(root.relativize(path));
        }
        return IntStream.range(0, path.getNameCount())
                .mapToObj(first -> path.subpath(first, path.getNameCount()))
                .filter(ending -> Files.exists(root.resolve(ending)))
                .filter(ending -> !Files.isRegularFile(path) || Files.isRegularFile(root.resolve(ending)))
                .findFirst();
    }

    /** Returns the target with relative paths. Parameters that name something outside the checkout stay as they are. */
    StoreTarget target(StoreTarget target) {
        return target.file()
                .map(store -> {
                    Map<String, String> values = new TreeMap<>(store.values());
                    Path file = root.resolve(require(store.file())).normalize();
                    // A store's commands run in the directory of its file.
                    values.replaceAll((name, value) -> !value.startsWith("/")
                            ? value
                            : find(Path.of(value))
                                    .map(found -> "./" + file.resolveSibling("").relativize(root.resolve(found)))
                                    .orElse(value));
                    return target.describedBy(
                            new ConfiguredFile(root.relativize(file).toString(), values));
                })
                .orElseGet(() -> StoreTarget.parse(PATH_IN_TARGET
                        .matcher(target.toString())
                        .replaceAll(path -> Matcher.quoteReplacement("./" + require(path.group())))));
    }

    /** A file among a run's results does not count, because results are not committed. */
    private Path require(String path) {
        return find(root.resolve(path).normalize())
                .filter(found -> !Files.exists(root.resolve(found).resolveSibling(Reports.RESULT)))
                .orElseThrow(() -> new ScenarioException("the finding's store " + path + " is no part of this checkout;"
                        + " run this at the top of your repository, or name the store with --target"));
    }
}
