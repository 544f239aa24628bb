package io.minos.scenarios.launch.job;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.minos.scenarios.scenario.ScenarioException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class PodSelectionTest {
    private static final Map<String, String> API_VERSIONS = Map.of(
            "ChaosEngine", "litmuschaos.io/v1alpha1", "NetworkPolicy", "networking.k8s.io/v1", "Cut", "chaos.test/v1");

    @TempDir
    Path directory;

    /** Every resource also has the pod's name in a comment, its name and a label, where it selects nothing. */
    private JsonNode resource(String namespace, String kind, String spec) throws IOException {
        Path file = Files.writeString(directory.resolve("chaos.yaml"), """
                # Hits {pod}.
                apiVersion: %s
                kind: %s
                metadata: {name: hit-{pod}, labels: {pod: {pod}}}
                spec: {%s}
                """.formatted(
                        API_VERSIONS.getOrDefault(kind, "chaos-mesh.org/v1alpha1"),
                        kind,
                        spec.replace("BY_NAME", "statefulset.kubernetes.io/pod-name: {pod}")
                                .replaceAll(
                                        "TARGETS\\((.*?)\\)",
                                        "spec: {components: {env: [{name: TARGET_PODS, value: '$1'}]}}")));
        return new ObjectMapper().readTree(new ChaosResource(file, namespace).forPod("kv-1", "own", "timer"));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            PodChaos      | mode: all, selector: {pods: {db: [{pod}]}}
            PodChaos      | selector: {pods: {db: [{pod}]}, labelSelectors: {app: kv}}
            IOChaos       | selector: {namespaces: [db], labelSelectors: {app: kv, BY_NAME}}
            TimeChaos     | selector: {pods: {}, fieldSelectors: {metadata.name: {pod}}}
            NetworkChaos  | selector: {labelSelectors: {BY_NAME}}, target: {selector: {labelSelectors: {app: kv}}}
            HTTPChaos     | selector: {labelSelectors: {BY_NAME}}, target: Request
            ChaosEngine   | appinfo: {appns: db, applabel: app=kv}, experiments: [{name: pod-delete, TARGETS({pod})}]
            NetworkPolicy | podSelector: {matchLabels: {BY_NAME}}, policyTypes: [Ingress]
            Cut           | pod: {pod}, seconds: 5
            Cut           | target: {namespace: db, podNames: [{pod}]}
            """)
    void a_resource_that_selects_only_the_pod_is_accepted(String kind, String spec) throws IOException {
        assertThat(resource("db", kind, spec).path("spec").toString()).contains("\"kv-1\"");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            PodChaos      | mode: all, selector: {labelSelectors: {app: kv}}            | does not select it by name
            PodChaos      | mode: one, selector: {labelSelectors: {app: kv}}            | does not select it by name
            PodChaos      | mode: all                                                   | does not select it by name
            PodChaos      | selector: {labelSelectors: {note: {pod}}}                   | does not select it by name
            PodChaos      | selector: {Pods: {db: [{pod}]}}                             | does not select it by name
            PodChaos      | selector: {pods: {db: [{pod}, kv-2]}}                       | list only
            PodChaos      | selector: {pods: {db: [kv-0]}, labelSelectors: {BY_NAME}}   | list only
            PodChaos      | selector: {pods: {db: [{pod}], prod: [{pod}]}}              | namespaces db, prod
            PodChaos      | selector: {namespaces: [db, prod], labelSelectors: {BY_NAME}} | namespaces db, prod
            PodChaos      | selector: {pods: {prod: [{pod}]}}                           | in the namespace prod
            PodChaos      | selector: {pods: {db: [{pod}]}}, remoteCluster: prod        | another cluster
            NetworkChaos  | selector: {}, target: {selector: {pods: {db: [{pod}]}}}     | does not select it by name
            Workflow      | selector: {pods: {db: [{pod}]}}, templates: []              | a Workflow does not act
            ChaosEngine   | experiments: [{name: pod-delete}]                           | set its variable TARGET_PODS
            ChaosEngine   | experiments: [{name: pod-delete, TARGETS({pod},kv-2)}]      | set its variable TARGET_PODS
            ChaosEngine   | experiments: [{name: pod-delete, TARGETS({pod})}, {name: disk-fill}] | disk-fill may hit
            ChaosEngine   | experiments: [{name: pod-network-partition, TARGETS({pod})}] | not known to obey
            ChaosEngine   | experiments: [{name: node-drain, TARGETS({pod})}]           | not known to obey
            ChaosEngine   | selectors: {}, experiments: [{name: pod-delete, TARGETS({pod})}] | spec.selectors
            ChaosEngine   | appinfo: {appns: prod}, experiments: [{name: pod-delete, TARGETS({pod})}] | namespace prod
            NetworkPolicy | podSelector: {}, ingress: [{from: [{podSelector: {matchLabels: {BY_NAME}}}]}] | by name
            Cut           | seconds: 5, reason: {pod}                                   | no field of its spec
            Cut           | pods: [{pod}, kv-2]                                         | spec.pods may select
            Cut           | pod: {pod}, selector: {app: kv}                             | spec.selector.app may select
            Cut           | pod: {pod}, selector: {}                                    | spec.selector may select
            Cut           | targets: [{pod: {pod}}, {app: kv}]                          | spec.targets.app may select
            Cut           | labels: {pod: {pod}}                                        | spec.labels.pod may select
            Cut           | pod: {pod}, namespace: prod                                 | in the namespace prod
            """)
    void a_resource_that_may_hit_another_pod_is_refused(String kind, String spec, String complaint) {
        assertThatThrownBy(() -> resource("db", kind, spec))
                .isInstanceOf(ScenarioException.class)
                .hasMessageContainingAll("chaos.yaml", complaint)
                .hasMessageNotContaining("\n");
    }

    @Test
    void a_resource_goes_to_the_namespace_that_it_selects_if_the_hosts_name_none() throws IOException {
        assertThat(resource("", "PodChaos", "selector: {pods: {db: [{pod}]}}")
                        .at("/metadata/namespace")
                        .asText())
                .isEqualTo("db");
    }
}
