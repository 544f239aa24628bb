package io.minos.scenarios.campaign;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeSet;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The example for Slurm in a real Slurm of this test's own, on loopback. In place of Minos a script takes down what it is told. */
@Tag("programs")
class SlurmTest {
    private static final Path EXAMPLE =
            Path.of("..", "examples", "slurm.sbatch").toAbsolutePath().normalize();
    private static final String MINOS = "#!/bin/sh\necho \"$@\" >>words\nenv >env.$SLURM_ARRAY_TASK_ID\n";

    @TempDir
    Path directory;

    private final List<Process> daemons = new ArrayList<>();

    private static boolean isInstalled(String program) {
        return Stream.concat(Stream.of(System.getenv("PATH").split(":")), Stream.of("/usr/sbin"))
                .anyMatch(place -> Files.isExecutable(Path.of(place, program)));
    }

    private static int freePort() throws IOException {
        try (var socket = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            return socket.getLocalPort();
        }
    }

    private Process start(String name, String... command) throws IOException {
        var builder = new ProcessBuilder(command)
                .directory(directory.toFile())
                .redirectErrorStream(true)
                .redirectOutput(directory.resolve(name + ".out").toFile());
        builder.environment().put("SLURM_CONF", directory.resolve("slurm.conf").toString());
        builder.environment().merge("PATH", ":/usr/sbin", String::concat);
        return builder.start();
    }

    @BeforeEach
    void startSlurm() throws IOException {
        for (String program : List.of("sbatch", "slurmctld", "slurmd")) {
            assumeTrue(isInstalled(program), "there is no " + program + " on the PATH; Debian has it in slurm-wlm");
        }
        String host =
                Files.readString(Path.of("/proc/sys/kernel/hostname")).strip().replaceFirst("\\..*", "");
        Files.writeString(directory.resolve("slurm.conf"), """
                ClusterName=test
                SlurmctldHost=HOST(127.0.0.1)
                SlurmctldPort=%d
                SlurmdPort=%d
                CommunicationParameters=NoCtldInAddrAny,NoInAddrAny
                AuthType=auth/none
                CredType=cred/none
                SlurmUser=USER
                SlurmdUser=USER
                StateSaveLocation=DIR/state
                SlurmdSpoolDir=DIR/spool
                SlurmctldPidFile=DIR/slurmctld.pid
                SlurmdPidFile=DIR/slurmd.pid
                ProctrackType=proctrack/linuxproc
                TaskPlugin=task/none
                MpiDefault=none
                SelectType=select/cons_tres
                SelectTypeParameters=CR_CPU
                SlurmdParameters=config_overrides
                NodeName=HOST NodeAddr=127.0.0.1 CPUs=16 RealMemory=65536
                PartitionName=all Nodes=ALL Default=YES MaxTime=INFINITE State=UP
                """.formatted(freePort(), freePort())
                .replace("HOST", host)
                .replace("USER", System.getProperty("user.name"))
                .replace("DIR", directory.toString()));
        Files.createDirectories(directory.resolve("state"));
        Files.createDirectories(directory.resolve("spool"));
        daemons.add(start("slurmctld", "slurmctld", "-D"));
        daemons.add(start("slurmd", "slurmd", "-D"));
    }

    @AfterEach
    void stopSlurm() throws InterruptedException {
        for (Process daemon : daemons) {
            daemon.destroy();
            if (!daemon.waitFor(20, TimeUnit.SECONDS)) {
                daemon.destroyForcibly().waitFor();
            }
        }
    }

    @Test
    void each_task_of_the_array_has_a_shard_of_its_own() throws Exception {
        Path minos = Files.writeString(directory.resolve("minos"), MINOS);
        assertThat(minos.toFile().setExecutable(true)).isTrue();

        Process submitted = start("sbatch", "sbatch", "--wait", EXAMPLE.toString());
        assertThat(submitted.waitFor(120, TimeUnit.SECONDS))
                .as("it ends in time")
                .isTrue();

        assertThat(submitted.exitValue())
                .as(Files.readString(directory.resolve("sbatch.out")))
                .isZero();
        assertThat(Files.readAllLines(directory.resolve("words")))
                .hasSize(8)
                .allMatch(words -> words.startsWith("campaign examples/suite.yaml --shard auto "));
        assertThat(shards())
                .containsExactlyElementsOf(IntStream.rangeClosed(1, 8)
                        .mapToObj(index -> index + "/8")
                        .toList());
    }

    private TreeSet<String> shards() throws IOException {
        var shards = new TreeSet<String>();
        for (int task = 1; task <= 8; task++) {
            Map<String, String> environment = Files.readAllLines(directory.resolve("env." + task)).stream()
                    .filter(line -> line.startsWith("SLURM_ARRAY_"))
                    .collect(Collectors.toMap(line -> line.split("=")[0], line -> line.split("=", 2)[1]));
            shards.add(Shard.parse("auto", environment).toString());
        }
        return shards;
    }
}
