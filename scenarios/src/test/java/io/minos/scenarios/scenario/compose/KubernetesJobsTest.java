package io.minos.scenarios.scenario.compose;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.minos.scenarios.cli.StoreRuns;
import io.minos.scenarios.manual.Manual;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.io.TempDir;

/** Runs Jobs in a real cluster. Most experiments start together to save time, and each test waits for its own. */
@Tag("programs")
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
class KubernetesJobsTest {
    private static final String KILL = """
              - {kind: command, target: n1, at: 3s, for: 1s, parameters: {timeout: 120s}, inject: "kube-fault kill {host}",
                 evidence: "kube-fault gone {host}", heal: "kube-fault ready {host}"}
            """;
    private static final String FREEZE = """
              - {kind: command, target: n1, at: %s, for: %s, parameters: {timeout: 120s},
                 inject: "kube-fault apply freeze.yaml {host}", heal: "kube-fault remove freeze.yaml {host}"}
            """;
    private static final String BYSTANDER =
            "kubectl get pod/kv-0 -o jsonpath='{.metadata.uid} {.status.containerStatuses}'";

    @TempDir
    static Path directory;

    private static PrivateEngine cluster;
    private static String bystander;

    @BeforeAll
    static void start() throws IOException {
        assumeTrue(Files.isWritable(Path.of("/sys/fs/cgroup/memory/tasks")), "a kubelet needs root and cgroup v1 here");
        assumeTrue(Files.exists(Path.of("/usr/lib/cni/bridge")), "containernetworking-plugins is not installed");
        List.of("kubelet", "kubectl", "coredns", "containerd", "catatonit", "etcd")
                .forEach(StoreRuns::assumeInstalled);
        writeScenario("durable", "12s", KILL + FREEZE.formatted("6s", "5s"));
        writeScenario("volatile", "6s", KILL);
        writeScenario("killed", "600s", FREEZE.formatted("1s", "590s"));
        writeScenario("stopped", "600s", FREEZE.formatted("1s", "590s"));
        writeScenario("guarded", "6s", KILL);
        // The teardown fails unless this module arrives whole, which is more than kubectl apply takes in one piece.
        Files.writeString(directory.resolve("large.py"), "assert len('" + "x".repeat(400_000) + "') == 400_000\n");
        cluster = new PrivateEngine(
                directory, List.of(Manual.ROOT.resolve(".ci/containers/cluster").toString()));
        cluster.run(0, """
                cp "$ROOT"/scenarios/src/test/resources/io/minos/scenarios/scenario/compose/kubernetes/* .
                cp "$ROOT"/examples/{http-store/*.py,statefulset/*} .
                cp "$ROOT"/scenarios/runner/src/main/resources/io/minos/scenarios/launch/job/kube-fault.sh .
                sed -i '/^    do_PUT = /r delete.txt' store.py
                echo 'import large' >>teardown.py
                kubectl create -f freezes.yaml
                "$ROOT/.ci/containers/cluster-images" etcd minos
                bash freezer.sh >freezer.out 2>&1 &
                python3 registry.py >registry.out 2>&1 &
                kubectl create -f etcd.yaml
                for namespace in default durable volatile killed stopped guarded crashing; do
                  [ $namespace = default ] || kubectl create namespace $namespace
                  kubectl -n $namespace create configmap kv --from-file store.py
                  if [ $namespace = volatile ]; then grep -v volumeClaimTemplates kv.yaml; else cat kv.yaml; fi |
                    kubectl -n $namespace create -f -
                done
                kubectl -n crashing scale statefulset/kv --replicas 2
                kubectl -n guarded create poddisruptionbudget last-copy --selector app=kv --min-available 1
                kubectl -n durable create quota limits --hard limits.cpu=8,limits.memory=8Gi
                kubectl -n durable create secret docker-registry registry --docker-server localhost:5000 \\
                  --docker-username user --docker-password password
                """);
        startJobs();
        bystander = cluster.run(0, BYSTANDER);
    }

    private static void startJobs() throws IOException {
        cluster.run(0, """
                for scenario in killed stopped guarded durable volatile experiment; do
                  image=localhost/minos:test
                  [ $scenario != durable ] || image='localhost:5000/minos:latest --pull-secret registry'
                  $MINOS init --kubernetes $scenario.yaml --image $image >$scenario-job.yaml
                  sed -i 's/requests: {cpu: 500m/requests: {cpu: 100m/' $scenario-job.yaml
                done
                # One Job lacks the pull secret, and one waits in a queue. Both have less time to start.
                sed 's/minos-guarded/minos-unpulled/g; s|localhost/minos:test|localhost:5000/minos:latest|
                  s/activeDeadlineSeconds: 600/activeDeadlineSeconds: 10/' guarded-job.yaml >unpulled-job.yaml
                sed 's/minos-guarded/minos-queued/g; s/value: "600"/value: "1"/
                  s/^  backoffLimit: 0/&\\n  suspend: true/' guarded-job.yaml >queued-job.yaml
                kubectl wait --all-namespaces --for jsonpath={.status.readyReplicas} statefulset --all --timeout 3m
                kubectl rollout status statefulset/etcd --timeout 3m
                kubectl -n crashing rollout status statefulset/kv --timeout 3m
                kubectl exec etcd-0 -- etcdctl put of-another-client kept
                kubectl label namespace --all pod-security.kubernetes.io/warn=restricted
                mv experiment-job.yaml experiment-later.yaml
                kubectl apply --warnings-as-errors $(printf ' -f %s' *-job.yaml)
                bash crash.sh >crash.out 2>&1 &
                """);
    }

    private static void writeScenario(String name, String duration, String faults) throws IOException {
        Files.writeString(directory.resolve(name + ".yaml"), """
                name: %1$s
                cluster:
                  attach: [kv-0.kv.%1$s.svc:7000]
                  adapter: python3 adapter.py {host} {port}
                  teardown: python3 teardown.py {host} {port} {prefix}
                workloads: [{kind: register}]
                concurrency: 2
                rate: 20
                duration: %2$s
                faults:
                """.formatted(name, duration) + faults);
    }

    @AfterAll
    static void stop() throws IOException {
        if (cluster != null) cluster.close();
    }

    /** Waits for the end of a Job, fetches its report into a directory of its name, and returns its output. */
    private static String outputOf(String namespace, String name, int exitCode) throws IOException {
        String output = cluster.run(0, """
                kubectl -n %1$s wait --for jsonpath={.status.conditions} job/minos-%2$s --timeout 5m
                kubectl -n %1$s logs job/minos-%2$s
                kubectl -n %1$s get pods -l job-name=minos-%2$s \\
                  -o jsonpath='{range .items[*]}exit {.status.containerStatuses[0].state.terminated.exitCode};{end}'
                kubectl -n %1$s cp minos-%2$s-report-0:run %2$s >/dev/null
                """.formatted(namespace, name));
        assertThat(output).endsWith("exit " + exitCode + ";").containsOnlyOnce("exit " + exitCode + ";");
        return output;
    }

    private static JsonNode json(String file) throws IOException {
        return new ObjectMapper().readTree(directory.resolve(file).toFile());
    }

    @Test
    @Order(1)
    void a_chaos_resource_lasts_while_minos_lives_and_goes_when_its_pod_is_killed() throws IOException {
        cluster.run(0, """
                kubectl -n killed wait --for create podchaos/minos-killed-freeze-kv-0 --timeout 3m
                timeout 180 sh -c 'until [ "$(kubectl -n killed get job/minos-killed-timer \\
                  -o jsonpath={.spec.activeDeadlineSeconds})" -gt 62 ]; do sleep 2; done'
                kubectl -n killed get podchaos/minos-killed-freeze-kv-0
                container=$(kubectl -n killed get pods -l job-name=minos-killed \\
                  -o jsonpath={.items[0].status.containerStatuses[0].containerID})
                ctr task kill --all --signal KILL "${container##*/}"
                kubectl -n killed wait --for delete podchaos/minos-killed-freeze-kv-0 --timeout 2m
                """);

        assertThat(outputOf("killed", "killed", 137)).doesNotContain("Healed:");
        assertThat(directory.resolve("killed/history.jsonl")).content().contains("fault-inject");
        assertThat(cluster.run(0, """
                kubectl -n killed delete job/minos-killed
                kubectl apply -f killed-job.yaml
                kubectl -n killed wait --for condition=Failed job/minos-killed --timeout 2m
                kubectl -n killed logs job/minos-killed
                """)).contains("This experiment has been started before.");
    }

    /** It comes first, because its Job takes processor time until it is stopped. */
    @Test
    @Order(0)
    void deleting_the_job_heals_and_keeps_the_report() throws IOException {
        assertThat(cluster.run(0, """
                kubectl -n stopped wait --for create podchaos/minos-stopped-freeze-kv-0 --timeout 4m >/dev/null
                kubectl -n stopped get job/minos-stopped -o 'jsonpath=deadline={.spec.activeDeadlineSeconds};'
                $(sed -n 's/^# To stop it.*: //p' stopped-job.yaml) >/dev/null
                kubectl -n stopped get podchaos -o name
                $(sed -n 's/^# Its report: //p' stopped-job.yaml) >/dev/null
                """)).isEqualTo("deadline=;");

        assertThat(directory.resolve("report/output.txt")).content().contains("Healed: f1", "\nRemoved: ");
        assertThat(directory.resolve("report/report.html")).isNotEmptyFile();
        assertThat(json("report/result.json").path("verdict").asText()).isEqualTo("unknown");
    }

    @Test
    void a_budget_that_allows_no_disruption_prevents_the_fault_and_is_named() throws IOException {
        assertThat(outputOf("guarded", "guarded", 2))
                .doesNotContain("INVALID")
                .containsPattern("UNKNOWN.*kv-0 was not hit, because the PodDisruptionBudget last-copy needs 1");

        assertThat(cluster.run(0, "kubectl -n guarded get events --field-selector involvedObject.name=kv-0"))
                .containsOnlyOnce("Scheduled")
                .doesNotContain("Killing");
    }

    @Test
    void a_job_that_cannot_start_in_time_expires() throws IOException {
        assertThat(cluster.run(0, """
                kubectl -n guarded wait --for condition=Failed job/minos-unpulled --timeout 3m
                kubectl -n guarded patch job/minos-queued --patch '{"spec": {"suspend": false}}' >/dev/null
                kubectl -n guarded wait --for condition=Failed job/minos-queued --timeout 3m
                kubectl -n guarded get job/minos-unpulled -o jsonpath={.status.conditions[0].reason}
                kubectl -n guarded get pods -l job-name=minos-unpulled
                kubectl -n guarded logs job/minos-queued
                """))
                .contains("DeadlineExceeded", "No resources found", "This experiment has expired");
    }

    @Test
    void the_chaos_tool_refuses_a_role_that_may_create_only_by_name() throws IOException {
        assertThat(cluster.run(1, """
                kubectl create role by-name --verb get,create,patch --resource podchaos --resource-name named
                kubectl create rolebinding by-name --role by-name --user someone
                sed 's/^metadata:/&\\n  name: named/; s/{pod}/none/' freeze.yaml |
                  kubectl apply --server-side --validate=false --dry-run=server --as someone -f -
                """)).contains("someone is forbidden on namespace default");
    }

    /** Beside the other Jobs, etcd gets so little processor time that Minos rightly finds no steady state. */
    @Test
    @Order(Integer.MAX_VALUE - 3)
    void etcd_stays_valid_while_its_leaders_pod_is_deleted_and_bystanders_are_unharmed() throws IOException {
        cluster.run(0, "kubectl apply --warnings-as-errors -f experiment-later.yaml");

        assertThat(outputOf("default", "leader-pod", 0))
                .contains("Healed: f1", "\nVALID: ", "\nRemoved: ")
                .containsPattern("evidence: n\\d: the pod etcd-\\d with the UID \\S+ is gone");

        assertThat(directory.resolve("leader-pod/history.jsonl")).content().contains("leader-change");
        assertThat(directory.resolve("leader-pod/report.html")).isNotEmptyFile();
        assertThat(cluster.run(0, BYSTANDER)).isEqualTo(bystander);
        assertThat(cluster.run(0, "kubectl exec etcd-0 -- etcdctl get --prefix ''"))
                .isEqualTo("of-another-client\nkept\n");
    }

    @Test
    @Order(Integer.MAX_VALUE - 2)
    void the_job_has_rights_only_on_its_own_targets() throws IOException {
        assertThat(cluster.run(0, """
                for right in 'create pod/etcd-1 --subresource eviction' 'create pod/kv-0 --subresource eviction' \\
                  'delete pod/etcd-1' 'get pod/kv-0' 'list pods' 'create pods' 'patch pod/etcd-1' 'create podchaos' \\
                  'create pod/etcd-1 --subresource exec' 'get secrets' 'patch statefulset/etcd' 'create jobs' \\
                  'create pod/etcd-1 --subresource eviction -n durable'; do
                  ! kubectl auth can-i --quiet --as system:serviceaccount:default:minos-leader-pod $right || echo "$right"
                done
                """)).isEqualTo("create pod/etcd-1 --subresource eviction\n");
    }

    /** This Job also needs a pull secret, and runs under a quota that demands limits. */
    @Test
    void a_store_with_a_volume_survives_a_kill_and_a_chaos_tools_fault_at_its_new_address() throws IOException {
        assertThat(outputOf("durable", "durable", 0))
                .contains(
                        "the pod kv-0 with the UID",
                        "n1 answered before",
                        "VALID: Every checked guarantee held under 2 faults",
                        "\nRemoved: ");

        assertThat(cluster.run(0, "kubectl -n durable get podchaos -o name")).isEmpty();
    }

    @Test
    void a_store_without_a_volume_is_invalid() throws IOException {
        assertThat(outputOf("volatile", "volatile", 1)).containsPattern("INVALID +(durability|linearizable-register)");

        assertThat(json("volatile/result.json").path("verdict").asText()).isEqualTo("invalid");
    }

    @Test
    @Order(Integer.MAX_VALUE - 2)
    void a_pod_that_would_not_come_back_is_not_deleted_and_yields_no_evidence() throws IOException {
        assertThat(cluster.run(0, """
                for verb in kill gone; do
                  sh kube-fault.sh $verb minos-leader-pod-report-0.kv || echo failed
                done
                """)).isEqualTo("""
                the pod minos-leader-pod-report-0 is not that of a StatefulSet at minos-leader-pod-report-0.kv, so it was not deleted
                failed
                the pod minos-leader-pod-report-0 was not deleted
                failed
                """);
    }

    @Test
    void a_successor_that_crashes_ends_the_fault_and_prevents_a_fault_on_its_peer() throws IOException {
        assertThat(cluster.run(0, "timeout 300 sh -c 'until [ -e crash.ended ]; do sleep 1; done'; cat crash.out"))
                .endsWith("""
                        it has started, and crashed
                        kv-1 was not hit, because the pod kv-0 is not ready
                        kv-1 was not hit, because only 1 of the 2 pods of the StatefulSet kv are ready
                        unharmed
                        """);
    }

    /** It starts late, because it would take the processors from the experiments. */
    @Test
    @Order(Integer.MAX_VALUE - 1)
    void the_shards_of_the_indexed_job_merge_into_one_page() throws IOException {
        String output = cluster.run(0, """
                kubectl create namespace hunt
                sed 's|registry.example/minos|localhost/minos:test|; s/\\b8\\b/2/; s/cpu: "2", memory: 4Gi/cpu: 100m/
                  s/reference/etcd --seed 9 --runs 1 --shrink 0s/' "$ROOT/examples/kubernetes-job.yaml" |
                  kubectl -n hunt create -f -
                kubectl -n hunt wait --for condition=Complete job/minos-hunt --timeout 5m
                kubectl -n hunt logs -l job-name=minos-hunt --tail 40
                kubectl -n hunt exec minos-hunt-files-0 -- minos merge /hunt/out --out /hunt/whole || [ $? -le 2 ]
                kubectl -n hunt cp minos-hunt-files-0:whole whole
                """);

        assertThat(output)
                .contains("shard-1-of-2/hunt.html", "shard-2-of-2/hunt.html")
                .containsPattern("hunted +\\S+, 2 runs: .* The hunts are joined");
        assertThat(directory.resolve("whole/hunt.html")).isNotEmptyFile();
    }

    @Test
    @Order(Integer.MAX_VALUE)
    void nothing_that_minos_leaves_blocks_a_drain() throws IOException {
        assertThat(cluster.run(0, """
                kubectl delete statefulset --all-namespaces --field-selector metadata.name=kv
                kubectl delete statefulset/etcd
                kubectl delete pods --all-namespaces -l 'app in (kv, etcd)' --force
                timeout 180 kubectl drain node
                """)).contains("pod/minos-leader-pod-report-0 evicted", "node/node drained");
    }
}
