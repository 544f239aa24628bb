package io.minos.scenarios.job.internal;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.dataformat.yaml.YAMLMapper;
import io.minos.scenarios.scenario.ScenarioException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ExperimentJobTest {
    private static final YAMLMapper YAML = new YAMLMapper();
    private static final String SCENARIO = """
            name: My-test
            cluster:
              attach: [db-0.db:2379, db-1.db:2379, db-2.db:2379]
            workloads: [{kind: register}]
            duration: 20s
            faults:
              - {kind: command, target: n2, at: 1s, for: 2s, inject: "kube-fault delete {host}", heal: "kube-fault ready {host}"}
            """;
    private static final String WITH_CHAOS =
            SCENARIO.replace("fault delete", "fault apply cut.yaml").replace("fault ready", "fault remove cut.yaml");
    private static final String CHAOS = "apiVersion: chaos.test/v1\nkind: Cut\nspec:\n  pods: [{pod}]\n";
    private static final String SERVED = """
            {"resources": [{"name": "cutchaos/status", "kind": "Cut", "namespaced": true},
              {"name": "cutchaos", "kind": "Cut", "namespaced": true}, {"name": "wides", "kind": "Wide"}]}""";

    @TempDir
    Path directory;

    private List<JsonNode> manifests(String scenario) throws IOException {
        var job = new ExperimentJob(Files.writeString(directory.resolve("s.yaml"), scenario), path -> {
            if (!path.equals("/apis/chaos.test/v1")) throw new IOException("NotFound");
            return SERVED;
        });
        try (var all = YAML.readerFor(JsonNode.class).<JsonNode>readValues(YAML.createParser(job.manifests("m:1")))) {
            return all.readAll();
        }
    }

    private JsonNode manifest(String scenario, String kind) throws IOException {
        return manifests(scenario).stream().filter(one -> one.path("kind").asText().equals(kind)).findFirst()
                .orElseThrow();
    }

    private void assertRules(String scenario, String rules) throws IOException {
        assertThat(manifest(scenario, "Role").path("rules")).isEqualTo(YAML.readTree(rules));
    }

    @Test
    void the_role_covers_only_the_pods_that_a_fault_may_hit() throws IOException {
        String rule = "[{apiGroups: [''], resources: [pods], verbs: [get, delete], resourceNames: [%s]}]";

        assertRules(SCENARIO, rule.formatted("db-1"));
        assertRules(SCENARIO.replace("n2", "leader"), rule.formatted("db-0, db-1, db-2"));
        assertRules(SCENARIO.replaceFirst("(?s)faults:.*", ""), "[]");
    }

    @Test
    void a_chaos_resource_is_named_in_the_role_and_owned_by_the_timer() throws IOException {
        Files.writeString(directory.resolve("cut.yaml"), CHAOS);

        assertRules(WITH_CHAOS, """
                - {apiGroups: [batch], resources: [jobs], verbs: [get, patch], resourceNames: [minos-my-test-timer]}
                - {apiGroups: [chaos.test], resources: [cutchaos], verbs: [get, create, patch, delete],
                   resourceNames: [minos-my-test-cut-db-1]}
                """);
        JsonNode resource = YAML.readTree(manifest(WITH_CHAOS, "ConfigMap").at("/data/db-1.cut.yaml.json").asText());
        assertThat(resource.at("/spec/pods/0").asText()).isEqualTo("db-1");
        assertThat(resource.at("/metadata/ownerReferences/0/name").asText()).isEqualTo("minos-my-test-timer")
                .isEqualTo(manifest(WITH_CHAOS, "Job").at("/metadata/name").asText());
    }

    @Test
    void every_manifest_goes_to_the_namespace_that_the_hosts_name() throws IOException {
        Files.writeString(directory.resolve("cut.yaml"), CHAOS);

        assertThat(manifests(WITH_CHAOS.replace(".db:", ".db.007.svc.cluster.local:"))).hasSize(8)
                .allSatisfy(one -> assertThat(one.at("/metadata/namespace").textValue()).isEqualTo("007"));
        assertThat(manifests(WITH_CHAOS)).allMatch(one -> one.at("/metadata/namespace").isMissingNode());
    }

    @Test
    void the_files_that_the_scenario_names_come_along_unchanged() throws IOException {
        String adapter = "  print('@NAME@ é')\t\n\n";
        Files.writeString(directory.resolve("adapter.py"), adapter);
        Files.writeString(directory.resolve("password"), "a comment or a description is no reason to copy this");
        String scenario = "description: without a password\n" + SCENARIO.replace("cluster:", """
                cluster: # password
                  adapter: python3 ./adapter.py {host} {port}
                  teardown: clean {prefix}""");

        JsonNode data = manifest(scenario, "ConfigMap").path("data");

        assertThat(data.fieldNames()).toIterable()
                .containsExactly("my-test.scenario.yaml", "job.sh", "kube-fault", "adapter.py");
        assertThat(data.path("my-test.scenario.yaml").asText()).isEqualTo(scenario);
        assertThat(data.path("adapter.py").asText()).isEqualTo(adapter);
    }

    @Test
    void the_modules_that_an_adapter_imports_come_along_and_the_header_lists_them() throws IOException {
        Files.writeString(directory.resolve("adapter.py"), "import json, carts\nprint('other')\n");
        Files.writeString(directory.resolve("carts.py"), "from wire import send\nimport adapter\n");
        for (String name : List.of("wire.py", "other.py", "json")) Files.writeString(directory.resolve(name), "");
        String scenario = SCENARIO.replace("cluster:",
                "cluster:\n  adapter: python3 adapter.py {host} {port}\n  teardown: clean {prefix}");

        assertThat(manifest(scenario, "ConfigMap").path("data").fieldNames()).toIterable()
                .endsWith("kube-fault", "adapter.py", "carts.py", "wire.py");
        assertThat(ExperimentJob.manifests(directory.resolve("s.yaml"), "m:1"))
                .contains("# It has copies of adapter.py, carts.py, wire.py.\n", "kubectl's current namespace");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            attach: .*                | nodes: 3                    | must name the pods in cluster.attach
            db-0.db                   | db.example                  | and not db.example
            db-0.db                   | db-0.db.other               | the same namespace, or none
            delete .host.             | delete db-0.db              | inject cannot be
            delete                    | apply ../cut.yaml           | inject cannot be
            kube-fault ready .host.   | true                        | needs heal: kube-fault ready {host}
            kind: command.*           | kind: kill, at: 1s, for: 1s}| would skip faults
            My-test                   | a-name-that-is-longer-than-what-a-label-leaves-for-it | a shorter name
            """)
    void a_scenario_that_cannot_run_as_a_job_is_refused(String part, String replacement, String complaint) {
        assertThatThrownBy(() -> manifests(SCENARIO.replaceFirst(part, replacement)))
                .isInstanceOf(ScenarioException.class).hasMessageContaining(complaint);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            Cut     | Wide                                 | belongs to no namespace
            Cut     | Other                                | the cluster has no kind Other
            v1      | v2                                   | kubectl must ask your cluster
            kind    | sort                                 | must have an apiVersion and a kind
            spec:   | metadata: {namespace: other}\\nspec: | leave out metadata.namespace
            spec:   | ---\\nspec:                          | exactly one resource
            ]       | }                                    | is not YAML
            """)
    void a_chaos_resource_that_the_job_could_not_remove_is_refused(String part, String replacement, String complaint)
            throws IOException {
        Files.writeString(directory.resolve("cut.yaml"), CHAOS.replace(part, replacement.translateEscapes()));

        assertThatThrownBy(() -> manifests(WITH_CHAOS)).isInstanceOf(ScenarioException.class)
                .hasMessageContaining(complaint);
    }
}
