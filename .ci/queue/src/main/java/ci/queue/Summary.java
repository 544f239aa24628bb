package ci.queue;

import java.io.IOException;
import java.io.PrintStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** Prints the results, and decides whether the tests have passed. */
final class Summary {
    private static final int FAILURE_LINES_MAX = 30;
    private static final String UNEXPECTED = "  (UNEXPECTED)";

    private final Path home;
    private final PrintStream out;
    private final List<ClassResult> results = new ArrayList<>();

    Summary(Path home, PrintStream out) {
        this.home = home;
        this.out = out;
    }

    /** Prints the line of a module that has ended. */
    void add(String module, List<ClassResult> ofModule, long seconds) {
        List<ClassResult> ran =
                ofModule.stream().filter(result -> result.count() > 0).toList();
        if (ran.isEmpty()) return;
        results.addAll(ran);
        int failed = failures(ran).size();
        int skipped = skips(ran).size();
        out.println(module + ": " + ran.stream().mapToInt(ClassResult::passed).sum() + " passed"
                + (failed == 0 ? "" : ", " + failed + " FAILED") + (skipped == 0 ? "" : ", " + skipped + " skipped")
                + " in " + seconds + " s");
    }

    /** @param strict whether a skip fails the tests unless expected-skips.txt lists it */
    TestQueue.Ending conclude(boolean strict) throws IOException {
        Files.write(
                home.resolve("target/test-seconds.txt"),
                results.stream()
                        .sorted(Comparator.comparingDouble(ClassResult::seconds).reversed())
                        .map(result -> String.format(Locale.ROOT, "%.1f %s", result.seconds(), result.name()))
                        .toList());
        failures(results)
                .forEach(failure -> failure.lines().limit(FAILURE_LINES_MAX).forEach(out::println));
        List<String> skipLines = skipLines();
        Files.write(home.resolve("target/test-skips.txt"), skipLines);
        if (!skipLines.isEmpty()) out.println("Skipped tests:");
        skipLines.forEach(line -> out.println(strict ? line : line.replace(UNEXPECTED, "")));
        // CI systems read this line, which has Surefire's form.
        out.printf(
                Locale.ROOT,
                "Tests run: %d, Failures: %d, Errors: 0, Skipped: %d%n",
                results.stream().mapToInt(ClassResult::count).sum(),
                failures(results).size(),
                skips(results).size());
        if (results.isEmpty()) return TestQueue.Ending.NO_TESTS;
        if (!failures(results).isEmpty()) return TestQueue.Ending.FAILED;
        return strict && skipLines.stream().anyMatch(line -> line.endsWith(UNEXPECTED))
                ? TestQueue.Ending.UNEXPECTED_SKIP
                : TestQueue.Ending.PASSED;
    }

    private List<String> skipLines() throws IOException {
        List<Pattern> expected = Files.readAllLines(home.resolve(".ci/expected-skips.txt")).stream()
                .filter(line -> !line.isBlank() && !line.startsWith("#"))
                .map(Pattern::compile)
                .toList();
        return skips(results).stream()
                .collect(Collectors.groupingBy(skip -> skip, TreeMap::new, Collectors.counting()))
                .entrySet()
                .stream()
                .map(skip -> String.format(
                        Locale.ROOT,
                        "%4d  %s%s",
                        skip.getValue(),
                        skip.getKey(),
                        expected.stream()
                                        .anyMatch(line ->
                                                line.matcher(skip.getKey()).lookingAt())
                                ? ""
                                : UNEXPECTED))
                .toList();
    }

    private static List<String> failures(List<ClassResult> some) {
        return some.stream().flatMap(result -> result.failures().stream()).toList();
    }

    private static List<String> skips(List<ClassResult> some) {
        return some.stream().flatMap(result -> result.skips().stream()).toList();
    }
}
