package io.minos.scenarios.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.minos.node.config.Invocation;
import io.minos.node.config.NodeConfig;
import io.minos.scenarios.launcher.MadeUpCheckout;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The completion for bash that comes with the package, asked as bash asks it when somebody presses the tab key. */
@Timeout(60)
class CompletionTest {
    private static final String ASK = """
            source "$1"
            COMP_LINE=$2
            read -r -a COMP_WORDS <<<"$2"
            case $2 in *' ') COMP_WORDS+=('') ;; esac
            COMP_CWORD=$((${#COMP_WORDS[@]} - 1))
            _complete_minos 2>/dev/null
            echo "${COMPREPLY[*]}"
            """;

    @TempDir
    static Path directory;

    @BeforeAll
    static void write() throws Exception {
        var node = (Invocation.Print) NodeConfig.parse(List.of("--help"), Map.of());
        Files.writeString(
                directory.resolve("minos.bash"),
                Completion.script(
                        node.text(),
                        "  --name 'default'  of this member\n  --skip-hash-check  take any",
                        "  --backup-dir  to be made"));
        Files.createFile(directory.resolve("snapshot.db"));
    }

    @ParameterizedTest
    @CsvSource({
        "'minos --mut', --mutant",
        "'minos --mutant quorum-is', quorum-is-half",
        "'minos --mutant quorum-is-half ru', run",
        "'minos no', node",
        "'minos node ', wal snapshot restore backup",
        "'minos node wal d', dump digest",
        "'minos node --initial-cluster-', --initial-cluster-state --initial-cluster-token",
        "'minos node --data-dir snap', snapshot.db",
        "'minos node --pre-vote sn', snapshot",
        "'minos node restore sn', snapshot.db",
        "'minos node restore --s', --skip-hash-check",
        "'minos node backup --b', --backup-dir",
        "'minos bench node --ro', --rounds --round",
        "'minos run --targ', --target",
        "'minos check sn', snapshot.db"
    })
    void what_was_begun_is_completed(String begun, String completed) throws Exception {
        Process bash = new ProcessBuilder("bash", "-c", ASK, "bash", "minos.bash", begun)
                .directory(directory.toFile())
                .start();

        assertThat(MadeUpCheckout.end(bash)).isEqualTo(new MadeUpCheckout.Ended(0, completed + "\n", ""));
    }

    @Test
    void a_help_that_is_not_understood_breaks_the_build() {
        assertThatThrownBy(() -> Completion.script("a new format", "", "")).hasMessageContaining("a new format");
    }
}
