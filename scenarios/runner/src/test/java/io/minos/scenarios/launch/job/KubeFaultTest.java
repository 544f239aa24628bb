package io.minos.scenarios.launch.job;

import static org.assertj.core.api.Assertions.assertThat;

import io.minos.nemesis.process.Shell;
import io.minos.reports.document.Resources;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Runs kube-fault in virtual time, against a fake whose responses are those that KubernetesJobsTest gets. */
class KubeFaultTest {
    /** Files are the state: POD.unready, POD.evicted, available, refusal, and changes, which lists all that was done. */
    private static final String KUBECTL = """
            name=${2#*/}
            case $* in
              'get pod/'*subdomain*) echo "uid-$name/db/StatefulSet/kv" ;;
              'get pod/'*Ready*) [ -e "$name.unready" ] || [ -e "$name.evicted" ] || echo True ;;
              'get pod/'*) [ -e "$name.evicted" ] || echo "uid-$name" ;;
              'get statefulset/kv '*) echo "3 $(cat available)" ;;
              'get --filename '*) ;;
              'create --raw /api/v1/namespaces/db/pods/'*)
                request=$(cat)
                [ ! -e refusal ] || { cat refusal >&2; exit 1; }
                pod=${3%/eviction*}
                # Admission webhooks are told of a dry run only by the URL, and may otherwise act on the request.
                case $3 in *'?dryRun=All') ;; *) echo "a webhook has seen an eviction" >>changes ;; esac
                case $request in *dryRun*) ;; *) echo "$request" >>changes; : >"${pod##*/}.evicted" ;; esac ;;
              *) echo "$*" >>changes ;;
            esac
            """;

    private static final String BUDGET_RESPONSE = """
            I0104 08:00:00.000000 7 helper.go:113] "Response Body" body=<
            \t{"kind":"Status","message":"Cannot evict pod as it would violate the pod's disruption budget.",\
            "details":{"causes":[{"reason":"DisruptionBudget","message":\
            "The disruption budget quorum needs 3 healthy pods and has 3 currently"}]},"code":429}
            Error from server (TooManyRequests): Cannot evict pod as it would violate the pod's disruption budget.
            """;

    @TempDir
    Path directory;

    @BeforeEach
    void install() throws IOException {
        program("kube-fault", Resources.text(ExperimentJob.class, "kube-fault.sh"));
        program("kubectl", KUBECTL);
        program("date", "cat now");
        program("sleep", "echo $(($(cat now) + 5)) >now");
        write("now", "0");
        write("available", "3");
        write("changes", "");
    }

    private void program(String name, String script) throws IOException {
        assertThat(write(name, "#!/bin/sh\n" + script).toFile().setExecutable(true))
                .isTrue();
    }

    private Path write(String name, String text) throws IOException {
        return Files.writeString(directory.resolve(name), text);
    }

    private Shell.Ended run(String line) throws IOException {
        return Shell.run(
                "cd '" + directory + "'; export PATH=$PWD:$PATH TMPDIR=$PWD MEMBER_PODS='kv-0 kv-1 kv-2'; " + line,
                directory.resolve("output"),
                Duration.ofSeconds(60));
    }

    private void assertRefused(String verb, String reason) throws IOException {
        assertThat(run("kube-fault " + verb + " kv-0.kv"))
                .isEqualTo(new Shell.Ended(false, "exit status 1: kv-0 was not hit, because " + reason));
        assertThat(run("kube-fault ready kv-0.kv && kube-fault remove cut.yaml kv-0.kv")
                        .succeeded())
                .isTrue();
        assertThat(run("kube-fault gone kv-0.kv").succeeded()).isFalse();
        assertThat(directory.resolve("changes")).isEmptyFile();
    }

    @ParameterizedTest
    @ValueSource(strings = {"delete", "kill", "apply cut.yaml"})
    void an_unready_peer_prevents_the_fault(String verb) throws IOException {
        write("kv-2.unready", "");

        assertRefused(verb, "the pod kv-2 is not ready");
    }

    @ParameterizedTest
    @ValueSource(strings = {"delete", "kill", "apply cut.yaml"})
    void a_budget_that_allows_no_disruption_prevents_the_fault(String verb) throws IOException {
        write("refusal", BUDGET_RESPONSE);

        assertRefused(verb, "the PodDisruptionBudget quorum needs 3 healthy pods and has 3 currently");
    }

    @Test
    void an_unready_member_that_the_scenario_does_not_name_prevents_the_fault() throws IOException {
        write("available", "2");

        assertRefused("delete", "only 2 of the 3 pods of the StatefulSet kv are ready");
    }

    @Test
    void an_api_server_that_does_not_say_prevents_the_fault() throws IOException {
        write("refusal", "a line of the log\nconnection refused\n");

        assertRefused("apply cut.yaml", "the API server did not allow its eviction: connection refused");
    }

    @Test
    void a_peer_that_becomes_ready_soon_only_delays_the_fault() throws IOException {
        write("kv-2.unready", "");
        program("sleep", "rm kv-2.unready");

        assertThat(run("kube-fault kill kv-0.kv && kube-fault gone kv-0.kv"))
                .isEqualTo(new Shell.Ended(true, "the pod kv-0 with the UID uid-kv-0 is gone"));
        assertThat(directory.resolve("changes"))
                .content()
                .containsOnlyOnce("Eviction")
                .containsOnlyOnce("webhook")
                .contains("\"uid\": \"uid-kv-0\"", "\"gracePeriodSeconds\": 1");
    }

    @Test
    void the_trial_eviction_is_a_dry_run_for_admission_webhooks_too() throws IOException {
        run("kube-fault apply cut.yaml kv-0.kv");

        assertThat(directory.resolve("changes"))
                .content()
                .contains("apply --server-side")
                .doesNotContain("webhook");
        assertThat(directory.resolve("kv-0.evicted")).doesNotExist();
    }

    @Test
    void a_peer_under_a_fault_of_this_experiment_does_not_prevent_another() throws IOException {
        assertThat(run("kube-fault delete kv-0.kv && echo 2 >available && kube-fault delete kv-1.kv")
                        .succeeded())
                .isTrue();

        assertThat(directory.resolve("changes")).content().contains("uid-kv-0", "uid-kv-1");
    }
}
