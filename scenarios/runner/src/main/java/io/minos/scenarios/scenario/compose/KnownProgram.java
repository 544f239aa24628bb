package io.minos.scenarios.scenario.compose;

import io.minos.reports.document.Resources;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** A row of {@code known-programs.txt}, which explains the components. */
record KnownProgram(Role role, List<Integer> ports, List<String> images, List<String> signs, List<String> needs) {
    enum Role {
        STORE,
        COORDINATOR,
        PART,
        PROXY,
        TOOL
    }

    private static final List<KnownProgram> ALL = read();

    private static List<KnownProgram> read() {
        return Resources.text(KnownProgram.class, "known-programs.txt")
                .lines()
                .filter(line -> !line.startsWith("#"))
                .map(line -> line.split("\\|", -1))
                .map(cells -> new KnownProgram(
                        Role.valueOf(cells[0].strip().toUpperCase(Locale.ROOT)),
                        words(cells[1]).stream().map(Integer::valueOf).toList(),
                        words(cells[2]),
                        words(cells[3]),
                        cells.length > 4 ? words(cells[4]) : List.of()))
                .toList();
    }

    private static List<String> words(String cell) {
        return Stream.of(cell.split(" ", -1)).filter(word -> !word.isEmpty()).toList();
    }

    static Optional<KnownProgram> withSign(Predicate<String> isShown) {
        return ALL.stream().filter(row -> row.signs.stream().anyMatch(isShown)).findFirst();
    }

    static Optional<KnownProgram> withImage(String image) {
        String repository =
                "/" + image.replaceFirst("@.*", "").replaceFirst(":[^/]*$", "").replaceFirst("-\\d+$", "");
        return ALL.stream()
                .filter(row -> row.images.stream().anyMatch(name -> repository.endsWith("/" + name)))
                .findFirst();
    }

    /** Returns the most general store that usually has its clients at this port. */
    static Optional<KnownProgram> withClientPort(int port) {
        return ALL.stream()
                .filter(row -> row.hasClients() && row.ports.get(0) == port)
                .filter(row -> row.signs.stream().noneMatch(sign -> sign.startsWith("--")))
                .findFirst();
    }

    boolean hasClients() {
        return role == Role.STORE || role == Role.COORDINATOR;
    }

    String name() {
        return images.isEmpty() ? "" : images.get(0);
    }
}
