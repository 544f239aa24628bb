package io.minos.nemesis.disk.fault;

import static org.assertj.core.api.Assertions.assertThat;

import io.minos.checker.check.profile.LogFormat;
import io.minos.checker.check.profile.StoreProfile;
import io.minos.nemesis.cluster.Capabilities;
import io.minos.nemesis.fault.Evidence;
import io.minos.nemesis.fault.trigger.LogWatch.Sign;
import io.minos.nemesis.testkit.OperatedCluster;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class DiskSymptomsTest {
    private static final Sign NO_SPACE = Sign.of(Pattern.compile("No space"));

    private final OperatedCluster cluster = new OperatedCluster();
    private final List<Evidence> seen = new ArrayList<>();
    private Optional<String> refusal = Optional.empty();
    private boolean overlapped;
    private Path log;

    @BeforeEach
    void logAnEarlierError(@TempDir Path directory) throws IOException {
        log = Files.writeString(directory.resolve("n1.log"), "No space left, a while ago\n");
        cluster.log = Optional.of(log);
    }

    private DiskSymptoms symptoms() {
        return new DiskSymptoms(cluster.capabilities(), "n1", NO_SPACE, () -> refusal, () -> overlapped);
    }

    private boolean isFelt(DiskSymptoms symptoms) {
        Thread.currentThread().interrupt(); // nobody has to wait
        symptoms.conclude(seen::add);
        Thread.interrupted();
        return Evidence.prove(seen);
    }

    @Test
    void a_node_that_goes_on_as_before_has_not_felt_its_disk() {
        assertThat(isFelt(symptoms())).isFalse();
        assertThat(seen)
                .singleElement()
                .extracting(Evidence::detail)
                .asString()
                .startsWith("n1 did not notice its disk");
    }

    @Test
    void the_profile_says_how_a_store_names_a_full_disk(@TempDir Path directory) throws IOException {
        Path file = Files.writeString(directory.resolve("profile.yaml"), "logs: {noSpace: [E4711]}");
        Capabilities profiled = cluster.capabilities()
                .with(LogFormat.class, StoreProfile.read(file.toUri().toURL()).logs());

        assertThat(DiskFull.noSpace(profiled).in("error E4711")).isPresent();
        assertThat(DiskFull.noSpace(profiled).in("No space left on device")).isPresent();
        assertThat(DiskFull.noSpace(cluster.capabilities()).in("error E4711")).isEmpty();
        assertThat(DiskFull.noSpace(cluster.capabilities()).in("MISCONF Errors writing to the AOF file"))
                .isPresent();
    }

    @Test
    void an_error_in_the_log_counts_even_if_its_line_arrives_in_pieces() throws IOException {
        DiskSymptoms symptoms = symptoms();
        Files.writeString(log, "all is well\nwrite: No sp", StandardOpenOption.APPEND);
        symptoms.observe(seen::add);
        Files.writeString(log, "ace left\n", StandardOpenOption.APPEND);

        assertThat(isFelt(symptoms)).isTrue();
        assertThat(seen).containsExactly(Evidence.proof("node", "n1 logged: write: No space left"));
    }

    @Test
    void a_crash_counts() {
        DiskSymptoms symptoms = symptoms();
        cluster.pids.remove("n1");

        assertThat(isFelt(symptoms)).isTrue();
    }

    @ParameterizedTest
    @CsvSource({
        "false, No space, 1, true",
        "false, timeout, 2, false",
        "false, timeout, 3, true",
        "true, timeout, 5, false"
    })
    void refusals_count_if_they_are_new_and_name_the_cause_or_persist(
            boolean before, String why, int times, boolean felt) {
        refusal = Optional.of(why).filter(any -> before);
        DiskSymptoms symptoms = symptoms();
        refusal = Optional.of(why);
        for (int look = 1; look < times; look++) {
            symptoms.observe(seen::add);
        }

        assertThat(isFelt(symptoms)).isEqualTo(felt);
    }

    @ParameterizedTest
    @CsvSource({"No space, true", "timeout, false"})
    void beside_another_fault_only_refusals_that_name_the_disk_count(String why, boolean felt) {
        DiskSymptoms symptoms = symptoms();
        overlapped = true;
        refusal = Optional.of(why);
        for (int look = 0; look < 5; look++) {
            symptoms.observe(seen::add);
        }

        assertThat(isFelt(symptoms)).isEqualTo(felt);
    }
}
