package io.minos.reports;

import static org.assertj.core.api.Assertions.assertThat;

import io.minos.reports.text.NextCommands;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

class RunFactsTest {
    @Test
    void names_become_labels() {
        assertThat(List.of("seed", "peerUrls", "disk_mechanism", "jdk", "")).extracting(RunFacts::label).containsExactly("Seed", "Peer urls", "Disk mechanism", "JDK", "");
    }

    @Test
    void lists_and_maps_become_texts() {
        assertThat(RunFacts.text(List.of("n1", Map.of("a", List.of(1, 2))))).isEqualTo("n1, a 1, 2");
    }

    @Test
    void the_recorded_command_is_the_one_to_repeat_and_no_fact() {
        RunFacts facts = new RunFacts(Map.of("command", "./minos run x.yaml --seed 3", "seed", 3), "runs/1");
        assertThat(facts.again()).contains("./minos run x.yaml --seed 3");
        assertThat(facts.readable()).containsOnlyKeys("Seed");
    }

    @Test
    void no_command_is_made_up_and_the_directory_is_quoted_for_the_shell() {
        RunFacts facts = new RunFacts(Map.of("scenario", "smoke", "seed", 3, "target", "mine"), "runs/it's a b");

        assertThat(facts.again()).isEmpty();
        assertThat(facts.recheck()).isEqualTo("./minos recheck 'runs/it'\\''s a b'");
    }

    @Test
    @Timeout(30)
    void a_shell_gives_back_what_was_quoted() throws Exception {
        for (String word : List.of("a  b", "`id` $HOME", "it's", "two\nlines\\n'", "tab\t1", "")) {
            Process shell = new ProcessBuilder("bash", "-c", "printf %s " + NextCommands.quoted(word)).start();

            assertThat(shell.getInputStream().readAllBytes()).asString(StandardCharsets.UTF_8).isEqualTo(word);
            assertThat(NextCommands.quoted(word)).hasLineCount(1);
        }
    }

    @Test
    void nobody_can_repeat_what_others_recorded_without_their_command() {
        RunFacts facts = new RunFacts(Map.of("target", "mine"), "runs/mine");
        assertThat(facts.again()).isEmpty();
        assertThat(facts.subject()).isEqualTo("mine");
    }

    @Test
    void a_run_without_a_result_is_rechecked_with_its_class_path(@TempDir Path run) throws IOException {
        for (String option : List.of("--classpath a.jar", "--classpath 'my lib/*'", "'--classpath=my lib/*'")) {
            Files.writeString(run.resolve(Reports.HISTORY), """
                    {"index":0,"time":0,"process":"runner","type":"info","f":"run",\
                    "value":{"historyVersion":1,"command":"minos run %s --seed 1"}}
                    """.formatted(option));
            assertThat(NextCommands.recheck(run, Reports.history(run)))
                    .isEqualTo("./minos recheck " + run + " " + option);
        }
    }
}
