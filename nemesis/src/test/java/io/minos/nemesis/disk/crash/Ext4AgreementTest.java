package io.minos.nemesis.disk.crash;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.minos.nemesis.disk.Devices;
import io.minos.nemesis.disk.NodeDisks;
import io.minos.nemesis.process.Exec;
import io.minos.nemesis.testkit.Prerequisites;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Runs random programs twice: under the recorder, and without it on a real ext4 that then loses power.
 * {@code -Dminos.programs=1000} runs more of them, and {@code -Dminos.seed} chooses the first.
 */
@Tag("programs")
@Tag("oracle")
final class Ext4AgreementTest {
    private static final String NODE = "n1";
    private static final int DRAWS_MIN = 32;
    /** A listed difference is accepted only if this many draws do not have it. */
    private static final int DRAWS_BEFORE_EXCUSE = 2_000;

    private static final int DRAWS_MAX = 20_000;
    /** These programs sync after a move or a resize, or leave a size that no call has set. */
    private static final int[] RARE = {123, 711, 731, 858, 882, 155_433_703, 1_000_037_661, 1_000_038_019, 1_000_038_768
    };
    /** ext4 can differ in these programs, in the ways that {@code docs/reference/crash-states.md} lists. */
    private static final int[] RARE_LISTED = {1008, 1118, 1124, 1362, 1438, 1659, 1701, 1_053_498_602};

    @TempDir
    Path directory;

    private int programsWithLoss;

    @Test
    void the_model_can_lose_what_ext4_loses_and_keeps_what_posix_calls_durable() throws Exception {
        Prerequisites.assumeRecorder();
        assumeTrue(Devices.missing().isEmpty(), "this needs loop devices");
        int programs = Integer.getInteger("minos.programs", Boolean.getBoolean("minos.deep") ? 1_000 : 20);
        int first = Integer.getInteger("minos.seed", 1);
        int[] seeds = Stream.of(IntStream.range(first, first + programs), IntStream.of(RARE), IntStream.of(RARE_LISTED))
                .flatMapToInt(some -> some)
                .toArray();
        List<String> disagreements = new ArrayList<>();
        List<Integer> listed = new ArrayList<>();
        try (NodeDisks memory = NodeDisks.open(directory.resolve("memory"), List.of(NODE), 16 << 20);
                NodeDisks ext4 = NodeDisks.open(directory.resolve("ext4"), List.of(NODE), 32 << 20, true)) {
            for (int seed : seeds) {
                var program = new FileProgram(seed);
                try {
                    if (compare(program, record(program, memory), ext4)) listed.add(seed);
                } catch (AssertionError e) {
                    disagreements.add("\nseed " + seed + ": " + e.getMessage() + "\n" + program.text());
                }
            }
        }
        System.out.println(seeds.length + " programs: ext4 lost something in " + programsWithLoss + ", the seeds "
                + listed + " differ in a listed way, and " + disagreements.size() + " disagree");
        assertThat(disagreements).isEmpty();
        assertThat(programsWithLoss).isGreaterThanOrEqualTo(programs / 3);
        assertThat(listed).hasSizeLessThanOrEqualTo(RARE_LISTED.length + 1 + programs / 50);
    }

    /** Returns whether ext4 differed in a way that the manual lists. Any other difference fails. */
    private boolean compare(FileProgram program, DiskJournal journal, NodeDisks ext4) throws IOException {
        long nanos = System.nanoTime();
        var random = new SplittableRandom(1);
        clear(ext4);
        Exec.of(ext4.wrap(command(program, ext4))).output();
        Map<String, Object> written = facts(DiskImage.read(ext4.dataDirFromHere(NODE)));
        ext4.failing().cutPower(List.of(NODE));
        ext4.failing().mountAgain(NODE);
        Map<String, Object> left = facts(DiskImage.read(ext4.dataDirFromHere(NODE)));
        programsWithLoss += left.equals(written) ? 0 : 1;

        assertThat(journal.unseen()).as("changes that the recorder missed").isEmpty();
        assertHas(
                "the state without a loss",
                written,
                facts(journal.crash(nanos, CrashState.EVERYTHING, false, random).image()));
        Map<String, Object> durable = program.durable();
        Map<String, Object> durableOnExt4 = new HashMap<>(durable);
        boolean stranded = durableOnExt4
                .entrySet()
                .removeIf(fact -> program.isStranded(fact.getKey())
                        && !fact.getValue().equals(0)
                        && left.getOrDefault(fact.getKey(), 0).equals(0));
        assertHas("ext4", durableOnExt4, left);
        Map<String, Object> unexplained = new TreeMap<>(left);
        boolean excused = false;
        for (int draw = 0; draw < (unexplained.isEmpty() ? DRAWS_MIN : DRAWS_MAX); draw++) {
            CrashState state =
                    draw < DRAWS_MIN ? CrashState.values()[draw % CrashState.values().length] : CrashState.SUBSET;
            DiskImage drawn = journal.crash(nanos, state, false, random).image();
            if (draw < DRAWS_MIN) {
                assertHas(
                        state + " by POSIX",
                        durable,
                        facts(journal.crash(nanos, state, true, random).image()));
                assertHas(state.text(), durable, facts(drawn));
            }
            if (drawn.files().keySet().toString().equals(left.get("names"))) {
                unexplained.entrySet().removeAll(facts(drawn).entrySet());
            }
            if (draw == DRAWS_BEFORE_EXCUSE) {
                excused = unexplained.entrySet().removeIf(fact -> program.explains(fact.getKey(), fact.getValue()));
            }
        }
        assertThat(unexplained).as("what ext4 has left, and no crash state has").isEmpty();
        return stranded || excused;
    }

    /** A sync of a hole need not save the file's size, so an absent cell counts as zeros. */
    private static void assertHas(String what, Map<String, Object> expected, Map<String, Object> found) {
        assertThat(expected.entrySet().stream()
                        .filter(fact -> !Objects.equals(
                                fact.getValue(),
                                found.getOrDefault(fact.getKey(), fact.getKey().contains(" cell ") ? 0 : null))))
                .as("%s lacks", what)
                .isEmpty();
    }

    /** Returns the list of all names, and each file's size, cells and attribute. */
    static Map<String, Object> facts(DiskImage image) {
        Map<String, Object> facts =
                new TreeMap<>(Map.of("names", image.files().keySet().toString()));
        image.files().forEach((path, file) -> {
            facts.put(path, "exists");
            facts.put(path + " cells", (int) file.content().size() / FileProgram.CELL);
            facts.put(path + " attribute", file.extended().getOrDefault("k", "0"));
            for (int at = 0; at < file.content().size(); at += FileProgram.CELL) {
                facts.put(path + " cell " + at / FileProgram.CELL, (int)
                        file.content().get(at / Sectors.BYTES)[at % Sectors.BYTES]);
            }
        });
        return facts;
    }

    private static void clear(NodeDisks disks) throws IOException {
        new DiskImage(new TreeMap<>()).write(disks.dataDirFromHere(NODE));
    }

    private static List<String> command(FileProgram program, NodeDisks disks) {
        return List.of(
                "python3",
                "-S",
                "-c",
                FileProgram.PRELUDE + program.text(),
                disks.dataDir(NODE).toString());
    }

    private DiskJournal record(FileProgram program, NodeDisks disks) throws IOException, InterruptedException {
        clear(disks);
        var disk = new RecordedDisk(disks, NodePaths.onThisMachine(disks), NODE, 4 << 20, directory);
        disk.beginJournal();
        disk.beforeStart();
        Path log = directory.resolve("log");
        Process process = new ProcessBuilder(disks.wrap(disk.command(command(program, disks))))
                .redirectErrorStream(true)
                .redirectOutput(log.toFile())
                .start();
        try {
            disk.started(process.pid());
            assertThat(process.waitFor(1, TimeUnit.MINUTES) && process.exitValue() == 0)
                    .as(Files.readString(log))
                    .isTrue();
            return disk.endJournal();
        } finally {
            process.destroyForcibly();
            disk.close();
        }
    }
}
