package io.minos.scenarios.sweep;

import io.minos.reports.Reports;
import io.minos.scenarios.os.Sha256;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/**
 * The crash points that earlier sweeps have tried. They are part of the next sweep's scenario, so that its replay
 * takes the points in the same order.
 *
 * @param ids short digests of the points' names, the one that was tried last at the end
 */
public record SweptPoints(List<String> ids) {
    /** In the directory of a run that sweeps, and in that of its hunt. */
    public static final String FILE = "swept-points.txt";

    private static final int POINTS_MAX = 500;
    private static final int DIGITS = 6;

    /** Returns none if the directory has no such file, and skips damaged lines. */
    public static SweptPoints in(Path directory) throws IOException {
        Path file = directory.resolve(FILE);
        return new SweptPoints(
                !Files.exists(file)
                        ? List.of()
                        : Files.readAllLines(file, StandardCharsets.ISO_8859_1).stream()
                                .filter(line -> line.matches("p\\p{XDigit}+"))
                                .toList());
    }

    static SweptPoints named(Stream<String> points) {
        return new SweptPoints(points.map(SweptPoints::id).distinct().toList());
    }

    private static String id(String point) {
        return "p" + Sha256.ofText(point).substring(0, DIGITS);
    }

    /** Returns -1 for a point that was never tried, and more the later it was. */
    int recency(String point) {
        return ids.indexOf(id(point));
    }

    public SweptPoints then(SweptPoints later) {
        List<String> all = new ArrayList<>(ids);
        all.removeAll(later.ids);
        all.addAll(later.ids);
        return new SweptPoints(List.copyOf(all.subList(Math.max(0, all.size() - POINTS_MAX), all.size())));
    }

    public void writeTo(Path directory) throws IOException {
        Reports.replace(directory.resolve(FILE), String.join("\n", ids) + "\n");
    }
}
