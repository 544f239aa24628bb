package io.minos.scenarios.run.ageing;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.minos.scenarios.os.FileTrees;
import io.minos.scenarios.scenario.ScenarioCopy;
import io.minos.scenarios.scenario.ScenarioFile;
import io.minos.scenarios.scenario.section.StoreAge;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.zip.ZipFile;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class StateCollectionTest {
    private static final KeptState.Layout LAYOUT = new KeptState.Layout("store", List.of("1 nodes"), "loopback", 1);
    private static final Map<String, String> SETTINGS = Map.of("engine", "a", "batch", "1");

    @TempDir
    Path directory;

    private Path data;
    private Path copy;
    private StateCollection states;

    @BeforeEach
    void createFiles() throws IOException {
        data = Files.createDirectories(directory.resolve("data"));
        copy = directory.resolve("copy");
        Files.writeString(Files.createDirectories(data.resolve("wal")).resolve("1"), "a record");
        states = new StateCollection(directory);
    }

    private KeptState write(String addresses) throws IOException {
        return KeptState.write(
                states.unfinishedFile(),
                new KeptState.Description(
                        1,
                        LAYOUT,
                        List.of(),
                        addresses,
                        "",
                        SETTINGS,
                        new KeptState.Life(1, 0, 2, List.of(), false, false)),
                Map.of("n1", data),
                List.of());
    }

    private Optional<KeptState> take(Map<String, String> settings) throws InterruptedException {
        return states.take(any -> true, settings);
    }

    @Test
    void a_copy_has_the_links_permissions_and_preallocated_space_of_its_original() throws IOException {
        try (var log = new RandomAccessFile(data.resolve("wal/1").toFile(), "rw")) {
            log.setLength(8 << 20);
        }
        Files.createLink(data.resolve("checkpoint"), data.resolve("wal/1"));
        Files.createSymbolicLink(data.resolve("current"), Path.of("wal/1"));
        Files.setPosixFilePermissions(data.resolve("wal"), PosixFilePermissions.fromString("rwx------"));
        KeptState state = write("a");

        state.restore(Map.of("n1", copy), false);

        assertThat(Files.size(state.file())).isLessThan(100_000);
        assertThat(Files.mismatch(copy.resolve("current"), data.resolve("wal/1")))
                .isEqualTo(-1);
        assertThat(Files.isSameFile(copy.resolve("checkpoint"), copy.resolve("wal/1")))
                .isTrue();
        assertThat(Files.getPosixFilePermissions(copy.resolve("wal"))).hasSize(3);
    }

    @Test
    void a_changed_byte_is_found_before_a_node_sees_it() throws IOException {
        KeptState state = write("a");
        Files.writeString(
                state.file(),
                Files.readString(state.file(), StandardCharsets.ISO_8859_1).replace("a record", "a rec0rd"),
                StandardCharsets.ISO_8859_1);

        assertThatThrownBy(() -> state.restore(Map.of("n1", copy), false))
                .hasMessage("n1/wal/1 does not match its checksum");
    }

    @Test
    void a_link_by_an_absolute_path_cannot_be_moved() throws IOException {
        Files.createSymbolicLink(data.resolve("current"), data.resolve("wal/1"));

        assertThatThrownBy(() -> write("a")).isInstanceOf(StateFiles.Unmovable.class);
    }

    @ParameterizedTest
    @ValueSource(strings = {"n1/../beside", "n1/wal/../../beside", "n2/beside", "beside"})
    void an_archive_creates_nothing_outside_the_data_directories(String name) throws IOException {
        var entry = new StateFiles.Entry(name, StateFiles.Type.DIRECTORY, 0700, 0, 0, 0, 0, 0, "");
        try (var archive = new ZipFile(write("a").file().toFile())) {
            assertThatThrownBy(() -> StateFiles.unpack(List.of(entry), archive, Map.of("n1", copy), false))
                    .hasMessageContaining("lies outside");
        }
        assertThat(directory.resolve("beside")).doesNotExist();
    }

    @Test
    void only_one_cluster_at_a_time_has_the_addresses_of_a_state() throws Exception {
        states.add(write("a"));
        states.add(write("a"));

        KeptState first = take(SETTINGS).orElseThrow();
        assertThat(take(SETTINGS)).isEmpty();
        states.release("a");
        assertThat(take(SETTINGS)).isPresent().get().isNotEqualTo(first);
    }

    @Test
    void settings_under_which_a_copy_did_not_serve_must_agree_from_then_on() throws Exception {
        states.add(write("a"));
        Map<String, String> otherEngine = Map.of("engine", "b", "batch", "1");

        states.refuse(take(otherEngine).orElseThrow(), otherEngine, "it exited");

        states = new StateCollection(directory);
        assertThat(take(otherEngine)).isEmpty();
        assertThat(take(Map.of("engine", "a", "batch", "2"))).isPresent();
    }

    @Test
    void a_run_whose_state_is_deleted_ages_its_own_store() throws IOException {
        Path file = Files.writeString(
                directory.resolve(ScenarioCopy.FILE), "name: a\naged: true\nworkloads: [{kind: register}]\n");

        ScenarioCopy.startFrom(directory, write("a").file());
        assertThat(ScenarioFile.read(file).age().state()).get().matches(Files::exists);
        ScenarioCopy.dropState(directory);

        assertThat(ScenarioFile.read(file).age()).isEqualTo(StoreAge.AGED_IN_RUN);
        assertThat(directory.resolve(ScenarioCopy.STATE)).doesNotExist();
    }

    @Test
    void the_state_that_has_rested_longest_makes_room() throws Exception {
        for (int i = 0; i < StateCollection.STATES_MAX; i++) states.add(write("a" + i));
        take(SETTINGS);

        states.add(write("new"));

        assertThat(FileTrees.entries(directory.resolve("aged")))
                .hasSize(StateCollection.STATES_MAX)
                .contains(directory.resolve("aged/1.zip"))
                .doesNotContain(directory.resolve("aged/2.zip"));
    }
}
