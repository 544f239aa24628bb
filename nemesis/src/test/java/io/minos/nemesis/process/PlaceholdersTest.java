package io.minos.nemesis.process;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

final class PlaceholdersTest {
    private static final List<String> NAMES = List.of("node", "host");

    @ParameterizedTest
    @ValueSource(
            strings = {
                "ssh {host} kill ${pid} $${other}",
                "ps ax | awk -F' ' '/{node}/ {print}; END {exit}'",
                "ssh {host} \"ps | awk '{print}'\"",
                "docker inspect -f '{{if .State.Paused}}yes{{else}}no{{end}}' {node}",
                "kubectl get pods -o jsonpath='{range .items[*]}{.metadata.name}{end}'",
                "curl -w %{http_code} -d '{\"key\":{\"a\":1}}' {host} | jq {health}",
                "python3 -c 'x = 1; print(f\"{x}\")'",
                "perl -ne 'print $seen{line}'",
                "sed -n '/a/{p}'; find . -exec rm {} +; touch {a,b}; { true; }; grep -P '\\p{L}'"
            })
    void braces_of_other_languages_are_not_refused(String command) {
        assertThat(Placeholders.unknown(command, NAMES)).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "docker stop {name}",
                "ssh {host} 'docker stop {name}'",
                "awk '{print}' /run/{name}.pid",
                "awk '{print}' file; echo '{name}'",
                "python3 stop.py \"{name}\"",
                "curl -d '{\"node\": \"{name}\"}' {host}"
            })
    void an_unknown_name_is_found(String command) {
        assertThat(Placeholders.unknown(command, NAMES)).contains("name");
    }

    @Test
    void only_known_names_are_filled_and_their_values_stay_text() {
        assertThat(Placeholders.filled(
                        "{host} ${host} {print} {\"n\":{node}}", Map.of("host", "$1\\", "node", "{host}")))
                .isEqualTo("$1\\ ${host} {print} {\"n\":{host}}");
    }

    /** Each script prints the value between brackets. */
    @ParameterizedTest
    @ValueSource(
            strings = {
                "printf '[%s]' {data}",
                "printf %s '[{data}]'",
                "printf %s \"[{data}]\"",
                "printf %s \"$(printf '[%s]' {data})\"",
                "printf %s \"$(printf %s \"[{data}]\")\"",
                "x=`printf '[%s]' {data}`; printf %s \"$x\"",
                ": \"it's (\" \\' '\"'; (:); printf '[%s]' {data}",
                "# it's a comment\nprintf '[%s]' {data}"
            })
    void a_value_is_text_to_the_shell_within_any_quotes(String script) throws Exception {
        String value = "a  b'c\"d $HOME $(echo e) `echo f` \\g; * {node}";

        String filled = Placeholders.filledScript(script, Map.of("data", List.of(value), "node", List.of("n1")));

        assertThat(Host.HERE.run(filled)).isEqualTo("[" + value + "]");
    }
}
