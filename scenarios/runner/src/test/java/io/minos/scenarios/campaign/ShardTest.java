package io.minos.scenarios.campaign;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.minos.scenarios.scenario.ScenarioException;
import java.util.LinkedHashMap;
import java.util.Map;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class ShardTest {
    private static Map<String, String> environment(String text) {
        Map<String, String> environment = new LinkedHashMap<>(Map.of("PATH", "/bin"));
        for (String variable : text.split(" ")) {
            environment.put(variable.split("=")[0], variable.split("=", 2)[1]);
        }
        return environment;
    }

    @ParameterizedTest
    @CsvSource({
        "CI_NODE_INDEX=1 CI_NODE_TOTAL=8, 1/8",
        "CI_NODE_INDEX=8 CI_NODE_TOTAL=8, 8/8",
        "JOB_COMPLETION_INDEX=0 JOB_COMPLETIONS=8, 1/8",
        "JOB_COMPLETION_INDEX=7 JOB_COMPLETIONS=8 CI_NODE_TOTAL=1, 8/8",
        "SLURM_ARRAY_TASK_ID=0 SLURM_ARRAY_TASK_MIN=0 SLURM_ARRAY_TASK_MAX=7 SLURM_ARRAY_TASK_COUNT=8, 1/8",
        "SLURM_ARRAY_TASK_ID=3 SLURM_ARRAY_TASK_MIN=1 SLURM_ARRAY_TASK_MAX=8 SLURM_ARRAY_TASK_COUNT=8, 3/8",
        "SLURM_ARRAY_TASK_ID=5 SLURM_ARRAY_TASK_MIN=1 SLURM_ARRAY_TASK_MAX=7 SLURM_ARRAY_TASK_COUNT=4, 3/4",
        "SLURM_ARRAY_TASK_ID=9 SLURM_ARRAY_TASK_MIN=9 SLURM_ARRAY_TASK_MAX=9 SLURM_ARRAY_TASK_COUNT=1, 1/1",
    })
    void auto_is_what_the_engine_says(String variables, String shard) {
        assertThat(Shard.parse("auto", environment(variables))).hasToString(shard);
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "A=1 | --shard auto needs the variables of one engine (CI_NODE_INDEX, JOB_COMPLETION_INDEX or SLURM_ARRAY_TASK_ID), and there are none; give --shard 3/8",
                "CI_NODE_INDEX=1 CI_NODE_TOTAL=8 JOB_COMPLETION_INDEX=0 JOB_COMPLETIONS=8 | --shard auto needs the variables of one engine (CI_NODE_INDEX, JOB_COMPLETION_INDEX or SLURM_ARRAY_TASK_ID), and there are those of 2; give --shard 3/8",
                "JOB_COMPLETION_INDEX=0 | --shard auto needs a number in JOB_COMPLETIONS, which is not set",
                "JOB_COMPLETION_INDEX=8 JOB_COMPLETIONS=8 | --shard auto: JOB_COMPLETION_INDEX says that this is part 9 of 8, and there is no such part",
                "CI_NODE_INDEX=one CI_NODE_TOTAL=8 | --shard auto needs a number in CI_NODE_INDEX, which is \"one\"",
                "SLURM_ARRAY_TASK_ID=2 SLURM_ARRAY_TASK_MIN=1 SLURM_ARRAY_TASK_MAX=9 SLURM_ARRAY_TASK_COUNT=3 | --shard auto needs an array with even steps, such as --array=1-8, and SLURM_ARRAY_TASK_ID is one of others; give --shard 3/8",
            })
    void what_no_engine_says_is_one_line(String variables, String complaint) {
        assertThatThrownBy(() -> Shard.parse("auto", environment(variables)))
                .isInstanceOf(ScenarioException.class)
                .hasMessage(complaint);
    }

    @ParameterizedTest
    @ValueSource(strings = {"0/8", "9/8", "3", "3/0", "a/b", "3/99999", "", "-1/8"})
    void a_part_that_there_is_not_is_one_line(String text) {
        assertThatThrownBy(() -> Shard.parse(text, Map.of()))
                .isInstanceOf(ScenarioException.class)
                .hasMessage("--shard must look like 3/8, from 1/8 to 8/8, or be auto, not \"" + text + "\"");
    }
}
