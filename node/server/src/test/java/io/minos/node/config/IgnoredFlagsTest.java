package io.minos.node.config;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;

class IgnoredFlagsTest {
    @Test
    void the_manual_gives_a_reason_for_exactly_the_ignored_flags() throws IOException {
        String firstColumn = Files.readAllLines(Path.of("../../docs/stores/reference.md")).stream()
                .dropWhile(line -> !line.equals("| flag | reason |"))
                .takeWhile(line -> !line.isEmpty())
                .map(row -> row.split("[|]", -1)[1])
                .collect(Collectors.joining());
        assertThat(Pattern.compile("`--(.+?)`").matcher(firstColumn).results().map(flag -> flag.group(1)))
                .hasSameElementsAs(Flags.all().stream()
                        .filter(Flag::isIgnored)
                        .map(Flag::name)
                        .toList());
    }
}
