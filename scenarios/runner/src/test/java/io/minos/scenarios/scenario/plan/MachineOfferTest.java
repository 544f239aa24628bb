package io.minos.scenarios.scenario.plan;

import static org.assertj.core.api.Assertions.assertThat;

import io.minos.nemesis.fault.FaultKind;
import io.minos.scenarios.scenario.Hosts;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The host has a shell and the programs that a test gives it, whatever this machine has. */
class MachineOfferTest {
    @TempDir
    Path bin;

    private void program(String name, String script) throws IOException {
        Path file = Files.writeString(bin.resolve(name), "#!/bin/sh\n" + script + "\n");
        assertThat(file.toFile().setExecutable(true)).isTrue();
    }

    private Optional<String> lack(FaultKind kind, String machine, int statusOfDd) throws IOException {
        program("sh", "exec /bin/sh \"$@\"");
        program("printf", "printf \"$@\"");
        program("uname", "echo Linux " + machine);
        program("dd", "exit " + statusOfDd);
        for (String name : List.of("od", "grep", "sleep", "nft")) {
            program(name, "");
        }
        Hosts hosts = new Hosts(List.of(new Hosts.Place("env PATH=" + bin, Optional.empty(), "/tmp")));
        return new MachineOffer(Optional.of(hosts), true).lacks(kind).map(Lack::reason);
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "CLOCK_JUMP | riscv64 | 0 | needs Linux on x86-64 or ARM64, and not Linux riscv64",
                "CLOCK_JUMP | x86_64  | 1 | needs the right to debug processes",
                "ROLL_BACK  | x86_64  | 0 | needs the programs find, tar, gzip, cksum",
                "BIT_FLIP   | x86_64  | 0 | needs the programs find, awk",
                "REORDER    | x86_64  | 0 | needs tc"
            })
    void what_the_host_lacks_is_named_with_the_host(FaultKind kind, String machine, int statusOfDd, String reason)
            throws IOException {
        assertThat(lack(kind, machine, statusOfDd).orElseThrow())
                .startsWith(reason)
                .contains(", on n1 (env PATH=");
    }

    @Test
    void a_host_that_has_what_a_fault_needs_lacks_nothing() throws IOException {
        assertThat(lack(FaultKind.CLOCK_JUMP, "x86_64", 0)).isEmpty();
        assertThat(lack(FaultKind.CLOCK_JUMP, "aarch64", 0)).isEmpty();
    }
}
