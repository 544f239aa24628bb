package io.minos.scenarios.launch.job;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.dataformat.yaml.YAMLMapper;
import io.minos.scenarios.scenario.ScenarioException;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Base64;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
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
              {"name": "cutchaos", "kind": "Cut", "namespaced": true}, {"name": "wides", "kind": "Wide"},
              {"name": "podchaos", "kind": "PodChaos", "namespaced": true}]}""";
    private static final String POD_RULES = """
            - {apiGroups: [batch], resources: [jobs], verbs: [get, patch], resourceNames: [minos-my-test%s]}
            - {apiGroups: [''], resources: [pods], verbs: [get], resourceNames: [db-0, db-1, db-2]}
            - {apiGroups: [apps], resources: [statefulsets], verbs: [get], resourceNames: [db]}
            - {apiGroups: [''], resources: [pods/eviction], verbs: [create], resourceNames: [%s]}
            """;

    @TempDir
    Path directory;

    private List<JsonNode> manifests(String scenario) throws IOException {
        var job = new ExperimentJob(Files.writeString(directory.resolve("s.yaml"), scenario), path -> {
            if (!path.endsWith("/v1") && !path.endsWith("/v1alpha1")) throw new IOException("NotFound");
            return SERVED;
        });
        String text = job.manifests("m:1", List.of("registry"));
        try (var all = YAML.readerFor(JsonNode.class).<JsonNode>readValues(YAML.createParser(text))) {
            return all.readAll();
        }
    }

    private JsonNode manifest(String scenario, String kind) throws IOException {
        return manifests(scenario).stream()
                .filter(one -> one.path("kind").asText().equals(kind))
                .findFirst()
                .orElseThrow();
    }

    private void assertRules(String scenario, String rules) throws IOException {
        assertThat(manifest(scenario, "Role").path("rules")).isEqualTo(YAML.readTree(rules));
    }

    @Test
    void the_role_may_evict_only_the_pods_that_a_fault_may_hit() throws IOException {
        assertRules(SCENARIO, POD_RULES.formatted("", "db-1"));
        assertRules(SCENARIO.replace("n2", "leader"), POD_RULES.formatted("", "db-0, db-1, db-2"));
        assertRules(
                SCENARIO.replaceFirst("(?s)faults:.*", ""),
                POD_RULES.formatted("", "").split("\n")[0]);
    }

    @Test
    void the_role_may_create_a_kind_of_chaos_mesh_without_a_name_as_its_webhook_demands() throws IOException {
        Files.writeString(directory.resolve("cut.yaml"), """
                {apiVersion: chaos-mesh.org/v1alpha1, kind: PodChaos, spec: {selector: {pods: {db: ["{pod}"]}}}}""");

        assertRules(WITH_CHAOS, POD_RULES.formatted(", minos-my-test-timer", "db-1") + """
                - {apiGroups: [chaos-mesh.org], resources: [podchaos], verbs: [create]}
                - {apiGroups: [chaos-mesh.org], resources: [podchaos], verbs: [get, create, patch, delete],
                   resourceNames: [minos-my-test-cut-db-1]}
                """);
    }

    @Test
    void a_resource_that_selects_every_pod_is_refused_without_a_cluster() throws IOException {
        Files.writeString(directory.resolve("cut.yaml"), """
                {apiVersion: chaos-mesh.org/v2, kind: PodChaos, spec: {selector: {labelSelectors: {app: db}}}}""");

        assertThatThrownBy(() -> manifests(WITH_CHAOS))
                .hasMessageContaining("{pod}")
                .hasMessageNotContaining("kubectl must ask");
    }

    @Test
    void every_pod_has_a_controller_and_limits_and_the_job_has_a_deadline() throws IOException {
        Files.writeString(directory.resolve("cut.yaml"), CHAOS);

        List<JsonNode> all = manifests(WITH_CHAOS);

        assertThat(all).noneMatch(one -> one.path("kind").asText().equals("Pod") || one.findValue("emptyDir") != null);
        assertThat(all)
                .flatMap(one -> one.findValues("containers"))
                .hasSize(3)
                .allSatisfy(containers -> assertThat(
                                containers.at("/0/resources/limits").fieldNames())
                        .toIterable()
                        .contains("cpu", "memory"));
        assertThat(all)
                .flatMap(one -> one.findValues("imagePullSecrets"))
                .hasSize(2)
                .containsOnly(YAML.readTree("[{name: registry}]"));
        assertThat(all.get(all.size() - 1).at("/spec/activeDeadlineSeconds").asInt())
                .isEqualTo(600);
    }

    private static String decoded(JsonNode data) {
        return new String(Base64.getDecoder().decode(data.asText()), StandardCharsets.UTF_8);
    }

    @Test
    void the_longest_name_leaves_the_report_a_name_that_a_stateful_set_may_have() throws IOException {
        assertThat(manifest(SCENARIO.replace("My-test", "x".repeat(50)), "StatefulSet")
                        .at("/metadata/name")
                        .asText())
                .hasSize(52)
                .startsWith("minos-xxx")
                .endsWith("-report");
    }

    @Test
    void large_and_binary_files_come_in_parts_that_kubectl_apply_takes() throws IOException {
        byte[] jar = new byte[1_500_000];
        new Random(1).nextBytes(jar);
        Files.write(directory.resolve("adapter.jar"), jar);
        // kubectl writes each of these characters as six.
        Files.writeString(directory.resolve("data.xml"), "<>".repeat(30_000));
        Map<String, ByteArrayOutputStream> joined = new HashMap<>();

        List<JsonNode> all = manifests(withAdapter("java -jar adapter.jar data.xml"));

        for (JsonNode one : all) {
            assertThat(one.toString().replaceAll("[<>&]", "escape")).hasSizeLessThan(256 << 10);
            one.path("data")
                    .properties()
                    .forEach(part -> joined.computeIfAbsent(
                                    part.getKey().replaceFirst("-\\d{3}-", ""), name -> new ByteArrayOutputStream())
                            .writeBytes(
                                    Base64.getDecoder().decode(part.getValue().asText())));
        }
        assertThat(joined.get("adapter.jar").toByteArray()).isEqualTo(jar);
        assertThat(directory.resolve("data.xml"))
                .hasBinaryContent(joined.get("data.xml").toByteArray());
        assertThat(all.get(all.size() - 1).findValue("sources").findValuesAsText("name"))
                .isEqualTo(all.stream()
                        .filter(one -> one.path("kind").asText().equals("Secret"))
                        .map(one -> one.at("/metadata/name").asText())
                        .toList());
    }

    @Test
    void files_beyond_the_limit_are_refused() throws IOException {
        Files.write(directory.resolve("adapter.jar"), new byte[8 << 20]);

        assertThatThrownBy(() -> manifests(withAdapter("java -jar adapter.jar")))
                .isInstanceOf(ScenarioException.class)
                .hasMessage(
                        "with adapter.jar, the Job's files exceed the limit of 8 MiB; put the large ones into the image");
    }

    @Test
    void a_pull_secret_must_be_a_name() throws IOException {
        Path scenario = Files.writeString(directory.resolve("s.yaml"), SCENARIO);

        assertThatThrownBy(() -> ExperimentJob.manifests(scenario, "m:1", List.of("~/.docker/config.json")))
                .isInstanceOf(ScenarioException.class)
                .hasMessageContaining("is not the name of a Secret");
    }

    private static String withAdapter(String command) {
        return SCENARIO.replace(
                "cluster:", "cluster:\n  adapter: " + command + " {host} {port}\n  teardown: clean {prefix}");
    }

    @Test
    void a_chaos_resource_is_named_in_the_role_and_owned_by_the_timer() throws IOException {
        Files.writeString(directory.resolve("cut.yaml"), CHAOS);

        assertRules(WITH_CHAOS, POD_RULES.formatted(", minos-my-test-timer", "db-1") + """
                - {apiGroups: [chaos.test], resources: [cutchaos], verbs: [get, create, patch, delete],
                   resourceNames: [minos-my-test-cut-db-1]}
                """);
        JsonNode resource = YAML.readTree(decoded(manifest(WITH_CHAOS, "Secret").at("/data/db-1.cut.yaml.json")));
        assertThat(resource.at("/spec/pods/0").asText()).isEqualTo("db-1");
        assertThat(resource.at("/metadata/ownerReferences/0/name").asText())
                .isEqualTo("minos-my-test-timer")
                .isEqualTo(manifest(WITH_CHAOS, "Job").at("/metadata/name").asText());
    }

    @Test
    void every_manifest_goes_to_the_namespace_that_the_hosts_name() throws IOException {
        Files.writeString(directory.resolve("cut.yaml"), CHAOS);

        assertThat(manifests(WITH_CHAOS.replace(".db:", ".db.007.svc.cluster.local:")))
                .hasSize(8)
                .allSatisfy(one ->
                        assertThat(one.at("/metadata/namespace").textValue()).isEqualTo("007"));
        assertThat(manifests(WITH_CHAOS))
                .allMatch(one -> one.at("/metadata/namespace").isMissingNode());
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

        JsonNode data = manifest(scenario, "Secret").path("data");

        assertThat(data.fieldNames())
                .toIterable()
                .containsExactly("job.sh", "kube-fault", "my-test.scenario.yaml", "adapter.py");
        assertThat(decoded(data.path("my-test.scenario.yaml"))).isEqualTo(scenario);
        assertThat(decoded(data.path("adapter.py"))).isEqualTo(adapter);
    }

    @Test
    void the_modules_that_an_adapter_imports_come_along_and_the_header_lists_them() throws IOException {
        Files.writeString(directory.resolve("adapter.py"), "import json, carts\nprint('other')\n");
        Files.writeString(directory.resolve("carts.py"), "from wire import send\nimport adapter\n");
        for (String name : List.of("wire.py", "other.py", "json")) Files.writeString(directory.resolve(name), "");
        String scenario = withAdapter("python3 adapter.py");

        assertThat(manifest(scenario, "Secret").path("data").fieldNames())
                .toIterable()
                .endsWith("my-test.scenario.yaml", "adapter.py", "carts.py", "wire.py");
        assertThat(ExperimentJob.manifests(directory.resolve("s.yaml"), "m:1", List.of()))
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
                .isInstanceOf(ScenarioException.class)
                .hasMessageContaining(complaint);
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

        assertThatThrownBy(() -> manifests(WITH_CHAOS))
                .isInstanceOf(ScenarioException.class)
                .hasMessageContaining(complaint);
    }
}
