package io.minos.scenarios.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** All of these are refused before anything is started or dialled. */
class PasswordRefusalsTest {
    @ParameterizedTest
    @ValueSource(
            strings = {
                "run --dry-run --attach https://ann:tulip@localhost:1",
                "run --dry-run --attach ann:tulip,bulb@localhost:1",
                "run --dry-run --target attach:http://ann:tulip/bulb@localhost:1",
                "run --dry-run --target redis://:tulip@localhost:1",
                "run --dry-run --toxiproxy http://ann:tulip^bulb@localhost:1",
                "run --dry-run --pasword=tulip",
                "run --dry-run --endpoints=https://ann:tulip@localhost:1",
                "run --dry-run https://ann:tulip@localhost:1",
                "run --dry-run --seed --password=tulip",
                "run --dry-run --nodes --user=ann:tulip",
                "sim --seed 1 --user ann:tulip",
                "recheck here --password tulip",
                "rnu --user ann:tulip"
            })
    void a_refused_command_line_shows_no_password(String line) {
        refusedWithoutPassword(line.split(" "));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "{attach: ['http://ann:tulip@localhost:1']}",
                "{target: 'postgres://ann:tulip@localhost/db'}",
                "{target: 'etcdctl --password tulip'}",
                "{hosts: sshpass -p tulip ssh localhost}",
                "{password:tulip}",
                "{password: tulip}",
                "{flags: {requirepass: *tulip}}",
                "{flags: {requirepass: \"tulip}}"
            })
    void a_refused_file_shows_no_password(String cluster, @TempDir Path directory) throws IOException {
        Path file = Files.writeString(
                directory.resolve("s.yaml"), "name: s\nworkloads: [{kind: set}]\ncluster: " + cluster);

        refusedWithoutPassword("run", file.toString(), "--dry-run");
    }

    private static void refusedWithoutPassword(String... arguments) {
        StringWriter said = new StringWriter();

        int code = Main.execute(arguments, new PrintWriter(said, true), new PrintWriter(said, true));

        assertThat(said.toString().strip())
                .startsWith("minos: ")
                .hasLineCount(1)
                .doesNotContain("tulip", "bulb");
        assertThat(code).isEqualTo(Main.USAGE);
    }
}
