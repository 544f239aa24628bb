package io.minos.reports.finding;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class RunFindingsTest {

    @Test
    void a_cause_has_one_name_whichever_check_shows_it() {
        assertThat(new Violating()
                        .at(12, "linearizable-register/nonlinearizable")
                        .at(30, "set/lost")
                        .ids())
                .isEqualTo(new Violating()
                        .at(15, "durability/lost", "revision/went-back", "watch/reliable")
                        .ids())
                .containsExactly("lost-write");
        assertThat(new Violating()
                        .at(12, "revision/went-back", "api/wrong-success")
                        .ids())
                .isEqualTo(new Violating().at(15, "set/stale", "watch/live").ids())
                .containsExactly("stale-read");
    }

    @Test
    void damage_explains_neither_what_came_before_it_nor_what_is_unrelated() {
        assertThat(new Violating()
                        .at(3, "lease/gone")
                        .at(20, "set/lost", "watch/live")
                        .ids())
                .containsExactly("lost-write", "early-lease-expiry", "watch/live");
    }

    @Test
    void a_member_that_is_behind_has_diverged_only_if_revisions_were_reused() {
        assertThat(new Violating().at(30, "convergence/behind").ids()).containsExactly("convergence/behind");
        assertThat(new Violating()
                        .at(12, "revision/shared", "set/stale")
                        .at(30, "convergence/behind")
                        .ids())
                .containsExactly("divergence");
    }

    @Test
    void crashes_are_told_apart_by_their_messages_and_explain_their_outages() {
        assertThat(new Violating()
                        .saying("node-logs/panic", "n1 logged: {\"msg\":\"bad page 7\",\"error\":\"EOF\"}")
                        .saying("node-logs/panic", "n1 logged: panic: bad page 7 [recovered]")
                        .saying("node-logs/stack-trace", "n1 logged: goroutine 3 [running]:")
                        .saying("node-logs/panic", "n2 logged: panic: cannot open /data/n2/wal")
                        .saying("recovery/node-down", "n1 did not recover. n1 logged: panic: bad page 12 [recovered].")
                        .ids())
                .containsExactly("crash: bad page #: EOF", "crash: cannot open wal");
    }

    @Test
    void a_known_bug_takes_only_what_other_checks_saw_of_the_same_moment() {
        assertThat(new Violating()
                        .like("bug 1", 12, "lease/gone")
                        .at(13, "lock/two-holders")
                        .ids())
                .containsExactly("bug 1");
        assertThat(new Violating()
                        .like("bug 1", 12, "lease/gone")
                        .at(25, "lock/two-holders")
                        .ids())
                .containsExactly("bug 1", "two-holders");
        assertThat(new Violating()
                        .like("bug 1", 12, "lease/gone")
                        .at(12, "lease/gone")
                        .ids())
                .containsExactly("bug 1", "early-lease-expiry");
    }

    @Test
    void the_workloads_of_a_user_have_findings_of_their_own() {
        assertThat(new Violating()
                        .at(12, "workload-cart/nonlinearizable", "workload-seats/nonlinearizable")
                        .ids())
                .containsExactly("linearizability-violation: cart", "linearizability-violation: seats");
    }

    @Test
    void an_invalid_run_without_anomalies_has_a_finding() {
        assertThat(new Violating().ids()).containsExactly("judgement/invalid");
    }
}
