package io.minos.checker.finding;

import static io.minos.checker.finding.Script.check;
import static io.minos.checker.finding.Script.kv;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.minos.checker.certificate.DeadEnd;
import io.minos.checker.certificate.RunSearch;
import io.minos.checker.certificate.StoredCertificate;
import io.minos.checker.certificate.search.SearchResult;
import io.minos.checker.history.HarnessFailure;
import io.minos.checker.history.History;
import io.minos.checker.history.HistoryReader;
import io.minos.checker.linear.Budget;
import io.minos.checker.verdict.CheckResult;
import io.minos.checker.verdict.CheckResult.Basis;
import io.minos.checker.verdict.Judgement;
import io.minos.checker.verdict.Verdict;
import io.minos.verifier.history.Rejection;
import io.minos.verifier.replay.CertificateStep;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Each history here is impossible in a way that only one story for all operations shows, and has a twin that is legal. */
class CertificationTest {
    private static final String STRONGEST =
            "'promises':{'reads':'linearizable','isolation':'strict-serializable','settleMillis':1000,";
    private static final String NATS = "'target':'nats','targetVersion':'2.15.0'";

    @TempDir
    Path directory;

    private CheckResult certificate(Script script) {
        return check(script.judge(directory), Certification.NAME);
    }

    /** @param history is given true for the impossible history, and false for its twin */
    private DeadEnd assertOnlyTwinIsProved(Function<Boolean, Script> history) {
        CheckResult twin = certificate(history.apply(false));
        History wrong = HistoryReader.read(history.apply(true).writeTo(directory));

        assertThat(twin.basis()).as(twin.reason()).contains(Basis.PROVED);
        assertThat(Script.judge(wrong).verdict()).isEqualTo(Verdict.INVALID);
        return RunSearch.of(wrong, Budget.unlimited()).deadEnd().orElseThrow();
    }

    @Test
    void a_transaction_that_timed_out_writes_only_if_its_guard_holds() {
        assertOnlyTwinIsProved(wrong -> new Script("")
                .ok("lease-grant", "'lease':1,'ttl':60", "", 1)
                .ok("txn", "'ops':[['w','t/a','1']]", "", 2)
                .timeOut(
                        "guarded-txn",
                        "'ops':[['r','t/a',null],['w','t/a','2']],'if':[{'key':'t/a','value':'" + (wrong ? "0" : "1")
                                + "','mod':2}]")
                .ok("txn", "'ops':[['w','t/a','3']]", "", 4)
                .ok("range", "'prefix':'t/'", "'count':1,'kvs':[" + kv("t/a", "3", 2, 4, 3, 0) + "]", 4));
    }

    @Test
    void a_key_that_has_expired_does_not_come_back() {
        DeadEnd wrong = assertOnlyTwinIsProved(comesBack -> new Script("")
                .ok("lease-grant", "'lease':1,'ttl':1", "")
                .ok("lease-put", "'lease':1,'key':'l/1','value':'a'", "")
                .ok("range", "'prefix':'l/'", "'count':1,'kvs':[" + kv("l/1", "a") + "]")
                .sleep(2)
                .ok("range", "'prefix':'l/'", "'count':0,'kvs':[]")
                .ok(
                        "range",
                        "'prefix':'l/'",
                        comesBack ? "'count':1,'kvs':[" + kv("l/1", "a") + "]" : "'count':0,'kvs':[]"));

        assertThat(wrong.mismatch().cell()).hasToString("l/1");
    }

    @Test
    void a_lease_without_keys_explains_no_revision() {
        assertOnlyTwinIsProved(wrong -> new Script("")
                .write("r/x", "a", 2)
                .ok("lease-grant", "'lease':1,'ttl':60", "", 2)
                .write("r/x", "b", wrong ? 4 : 3)
                .ok("lease-keep-alive", "'lease':1", "'ttl':60"));
    }

    @Test
    void each_deletion_that_timed_out_needs_a_revision_of_its_own() {
        assertOnlyTwinIsProved(wrong -> new Script("")
                .write("r/x", "a", 2)
                .write("r/y", "a", 3)
                .timeOut("delete", "'key':'r/x'")
                .timeOut("delete", "'key':'r/y'")
                .ok("range", "'prefix':'r/'", "'count':0,'kvs':[]", wrong ? 4 : 5));
    }

    @Test
    void a_compaction_is_refused_only_for_a_cause() {
        assertOnlyTwinIsProved(wrong -> new Script("")
                .write("r/x", "a", 2)
                .write("r/x", "b", 3)
                .ok("compact", "'revision':2", "", 3)
                .fail("compact", "'revision':" + (wrong ? 3 : 2), "compacted"));
    }

    @Test
    void a_watch_without_revisions_ends_on_the_value_that_the_key_ends_on() {
        assertOnlyTwinIsProved(wrong -> new Script("")
                .watch("'prefix':'r/','startRevision':0")
                .deliver("'revision':0,'created':true,'events':[]")
                .line("1", "invoke", "write", "'key':'r/x','value':'a'", "")
                .write("r/x", "b")
                .line("1", "ok", "write", "'key':'r/x','value':'a'", "")
                .deliver("'revision':0,'events':[{'type':'put','kv':" + kv("r/x", "a") + "},{'type':'put','kv':"
                        + kv("r/x", "b") + "}]")
                .read("r/x", wrong ? "a" : "b"));
    }

    /** Minos's client of ZooKeeper refuses an id that it has used, also after that session has expired. */
    @Test
    void a_refused_grant_shows_that_a_lease_exists_but_not_that_a_session_does() {
        assertOnlyTwinIsProved(isLease -> new Script("'sparseRevisions':true,'leasesRenewedByUse':" + !isLease)
                .ok("lease-grant", "'lease':1,'ttl':1", "")
                .ok("lease-put", "'lease':1,'key':'l/1','value':'a'", "", 5)
                .sleep(2)
                .ok("range", "'prefix':'l/'", "'count':0,'kvs':[]", 9)
                .fail("lease-grant", "'lease':1,'ttl':1", "lease-exists"));
    }

    @Test
    void an_error_claims_something_only_in_an_operation_that_can_have_it() {
        Script script = new Script("")
                .write("r/x", "a")
                .fail("read", "'key':'r/x'", "key-not-found")
                .fail("lock-release", "'key':'k/1'", "lease-not-found");

        assertThat(certificate(script).reason())
                .isEqualTo("1 of 3 responses replayed; not covered: 1 lock-release, 1 read");
    }

    private static Script twoContenders(Script script, boolean bothHold) {
        String second = "'lock':'k/0/','key':'k/0/2','lease':2";
        return script.ok("lease-grant", "'lease':1,'ttl':60", "")
                .ok("lease-grant", "'lease':2,'ttl':60", "")
                .ok(
                        "lock-try",
                        "'lock':'k/0/','key':'k/0/1','lease':1",
                        "'entered':true,'create':0,'owner':" + kv("k/0/1", ""))
                .ok(
                        "lock-try",
                        second,
                        bothHold
                                ? "'entered':true,'create':0,'owner':" + kv("k/0/2", "")
                                : "'entered':false,'create':0,'owner':null")
                .ok("lock-release", "'key':'k/0/1'", "'deleted':1");
    }

    @Test
    void a_fault_outside_the_guarantees_excuses_no_lock_that_is_first_used_after_its_window() {
        assertOnlyTwinIsProved(wrong -> twoContenders(
                new Script(STRONGEST + "'durable':true,'except':['kill']}")
                        .fault("kill")
                        .sleep(600),
                wrong));
    }

    @Test
    void a_loss_under_a_fault_outside_the_guarantees_hides_no_later_loss_on_its_key() {
        Function<Boolean, Script> history = wrong -> new Script(STRONGEST + "'durable':true,'except':['kill']}")
                .write("r/x", "a")
                .write("r/x", "b")
                .fault("kill")
                .sleep(600)
                .read("r/x", "a")
                .write("r/x", "c")
                .write("r/x", "d")
                .read("r/x", wrong ? "c" : "d");

        assertThat(assertOnlyTwinIsProved(history).mismatch().cell()).hasToString("r/x");
        assertThat(certificate(history.apply(false)).facts()).containsKey("steps");
    }

    @Test
    void a_repetition_that_changes_nothing_does_not_make_room_for_a_later_one() {
        assertOnlyTwinIsProved(wrong -> new Script(STRONGEST + "'durable':true,'except':['kill']}")
                .write("r/x", "a")
                .write("r/x", "b")
                .fault("kill")
                .sleep(600)
                .read("r/x", "b")
                .read("r/x", wrong ? "a" : "b"));
    }

    @Test
    void a_watch_is_not_canceled_for_a_compaction_beyond_the_stores_revision() {
        assertOnlyTwinIsProved(wrong -> new Script("")
                .write("r/x", "a", 2)
                .write("r/x", "b", 3)
                .write("r/x", "c", 4)
                .watch("'prefix':'r/','startRevision':2")
                .deliver("'revision':4,'created':true,'events':[]")
                .deliver("'revision':4,'canceled':true,'events':[],'compactRevision':" + (wrong ? 999 : 4)));
    }

    @Test
    void other_writers_may_reach_a_compaction_that_only_a_canceled_watch_shows() {
        Script script = new Script("'sharedWithOthers':true")
                .write("r/x", "a", 2)
                .watch("'prefix':'r/','startRevision':2")
                .deliver("'revision':2,'created':true,'events':[]")
                .deliver("'revision':0,'canceled':true,'events':[],'compactRevision':999");

        assertThat(certificate(script).verdict()).isEqualTo(Verdict.VALID);
    }

    @Test
    void a_bug_of_one_watch_hides_no_other_bug_of_another_watch() {
        Function<Integer, CheckResult> withProgress = revision -> certificate(new Script("")
                .watch("'prefix':'r/','startRevision':0")
                .deliver("'revision':1,'created':true,'events':[]")
                .line("901", "invoke", "watch", "'watch':'v','prevKv':false,'prefix':'q/','startRevision':0", "")
                .line("901", "info", "watch-response", "'watch':'v','revision':1,'created':true,'events':[]", "")
                .write("r/x", "a", 2)
                .write("r/x", "b", 3)
                .deliver("'revision':3,'events':[{'type':'put','kv':" + kv("r/x", "b", 2, 3, 2, 0) + "}]")
                .line("901", "info", "watch-response", "'watch':'v','events':[],'revision':" + revision, ""));

        assertThat(withProgress.apply(3).verdict()).isEqualTo(Verdict.VALID);
        assertThat(withProgress.apply(99).verdict()).isEqualTo(Verdict.INVALID);
    }

    @Test
    void a_write_that_is_not_durable_is_lost_as_a_step_and_the_guards_still_hold() {
        Function<Boolean, Script> history =
                wrong -> new Script(STRONGEST + "'durable':false},'checks':['linearizable-txn']")
                        .ok("txn", "'ops':[['w','t/a','1']]", "")
                        .ok("txn", "'ops':[['w','t/a','lost']]", "")
                        .fault("kill")
                        .sleep(3)
                        .line("1", "invoke", "txn", "'ops':[['r','t/a',null]]", "")
                        .line("1", "ok", "txn", "'ops':[['r','t/a','1']]", "")
                        .ok("txn", "'ops':[['w','t/a','2']]", "")
                        .timeOut(
                                "guarded-txn",
                                "'ops':[['r','t/a',null],['w','t/a','3']],'if':[{'key':'t/a','value':'"
                                        + (wrong ? "1" : "2") + "','mod':0}]")
                        .line("2", "invoke", "txn", "'ops':[['r','t/a',null]]", "")
                        .line("2", "ok", "txn", "'ops':[['r','t/a','3']]", "");

        assertOnlyTwinIsProved(history);
        assertThat(certificate(history.apply(false)).facts()).containsEntry("steps", Map.of("lost-write", 1L));
    }

    @Test
    void stale_reads_do_not_explain_two_holders_of_a_lock() {
        Function<Boolean, Judgement> run = bothHold -> twoContenders(
                        new Script("")
                                .write("r/x", "a")
                                .write("r/x", "b")
                                .read("r/x", "a")
                                .read("r/x", "b"),
                        bothHold)
                .judge(directory);

        assertThat(check(run.apply(false), Certification.NAME).facts())
                .containsEntry("steps", Map.of("stale-read", 1L));
        assertThat(check(run.apply(true), "lock").anomalies())
                .isNotEmpty()
                .allSatisfy(anomaly ->
                        assertThat(anomaly.prelude().origin().relaxations()).containsExactly("none"));
    }

    @Test
    void a_known_bug_keeps_its_name_only_within_the_window_of_a_fault() {
        String event = "'revision':2,'events':[{'type':'put','kv':" + kv("r/x", "a", 2, 2, 1, 0) + "}]";
        Function<Integer, CheckResult> watchAfter = seconds -> check(
                new Script(NATS)
                        .note("fault-inject", "'id':'f1','kind':'kill','target':['n3']")
                        .note(
                                "node-state",
                                "'node':'n3','state':'exited','detail':'SIGKILL','status':137,'signal':'SIGKILL','requested':true")
                        .note("fault-healed", "'id':'f1','effective':true")
                        .sleep(seconds)
                        .watch("'prefix':'r/','startRevision':0")
                        .deliver("'revision':1,'created':true,'events':[]")
                        .write("r/x", "a", 2)
                        .deliver(event)
                        .deliver(event)
                        .judge(directory),
                "watch");

        assertThat(watchAfter.apply(1).anomalies()).isNotEmpty().allMatch(anomaly -> anomaly.looksLike() != null);
        assertThat(watchAfter.apply(600).anomalies()).isNotEmpty().allMatch(anomaly -> anomaly.looksLike() == null);
    }

    @Test
    void a_lease_that_outlasts_many_stable_periods_under_one_leader_is_a_doubt() {
        Function<Boolean, CheckResult> lease = isElected -> {
            Script script = new Script("")
                    .ok("lease-grant", "'lease':1,'ttl':2", "")
                    .ok("lease-put", "'lease':1,'key':'l/1','value':'a'", "")
                    .ok("range", "'prefix':'l/'", "'count':1,'kvs':[" + kv("l/1", "a", 0, 0, 0, 1) + "]");
            for (int round = 0; round < 8; round++) {
                script.fault("latency")
                        .sleep(7)
                        .ok("range", "'prefix':'l/'", "'count':1,'kvs':[" + kv("l/1", "a", 0, 0, 0, 1) + "]");
                if (isElected) script.note("leader", "'node':'n1','term':" + round);
            }
            return check(
                    script.sleep(3)
                            .ok("range", "'prefix':'l/'", "'count':0,'kvs':[]")
                            .judge(directory),
                    "lease");
        };

        assertThat(lease.apply(true).verdict()).isEqualTo(Verdict.VALID);
        assertThat(lease.apply(false).facts()).containsKey(CheckResult.TO_CONFIRM);
    }

    @Test
    void only_what_the_verifier_has_accepted_is_called_proved() {
        Judgement judgement = new Script("")
                .write("r/x", "a")
                .read("r/x", "a")
                .ok("unheard-of", "'key':'u/1'", "")
                .judge(directory);

        assertThat(check(judgement, "linearizable-register").passedAndReason()).startsWith("proved: ");
        assertThat(check(judgement, "evidence").basis()).contains(Basis.MEASURED);
        assertThat(check(judgement, "evidence").proved())
                .as("a policy that demands it still passes")
                .isTrue();
        assertThat(check(judgement, Certification.NAME).reason())
                .isEqualTo("2 of 3 responses replayed; not covered: 1 unheard-of");
    }

    @Test
    void the_verifier_reads_the_file_and_not_what_the_checker_has_made_of_it() {
        History translated = HistoryReader.read(
                new Script("").write("r/x", "a").read("r/x", "a").writeTo(directory));
        new Script("").write("r/x", "a").read("r/x", "b").writeTo(directory);

        Judgement judgement = Script.judge(translated);

        assertThat(check(judgement, "linearizable-register").basis()).contains(Basis.DEMONSTRATED);
        assertThat(judgement.verdict()).isEqualTo(Verdict.INVALID);
    }

    private List<CheckResult> certified(Script script, UnaryOperator<SearchResult> bug, CheckResult... others) {
        History history = HistoryReader.read(script.writeTo(directory));
        return Certification.addTo(
                List.of(others), history, history, Budget.unlimited(), UnaryOperator.identity(), bug);
    }

    @Test
    void a_search_that_invents_a_certificate_gets_no_pass() {
        var invented = new SearchResult.Found(List.of(new CertificateStep.Perform(1), new CertificateStep.Perform(3)));

        assertThatThrownBy(() -> certified(new Script("").write("r/x", "a").read("r/x", "b"), any -> invented))
                .isInstanceOf(Rejection.class)
                .hasMessageStartingWith("step 2, operation #3, is impossible");
    }

    @Test
    void a_search_that_gives_up_is_unknown_unless_a_check_has_replayed_another_programs_history() {
        UnaryOperator<SearchResult> givesUp = result -> result instanceof SearchResult.Failed failed
                ? new SearchResult.Failed(false, failed.obstacle(), failed.cells())
                : result;
        var passed = new CheckResult("linearizable-register", "", Verdict.VALID, "", List.of(), 0, Map.of(), 0);
        BiFunction<String, Basis, CheckResult> under = (header, basis) -> certified(
                        new Script(header).write("r/x", "a").read("r/x", "b"), givesUp, passed.resting(basis))
                .get(1);

        assertThat(under.apply("'target':'store'", Basis.DEMONSTRATED).verdict())
                .isEqualTo(Verdict.UNKNOWN);
        assertThat(under.apply("", Basis.NO_ANOMALY_FOUND).verdict()).isEqualTo(Verdict.UNKNOWN);
        assertThat(under.apply("", Basis.DEMONSTRATED).passedAndReason())
                .startsWith("no anomaly found, but the search gave up");
    }

    @Test
    void a_stored_certificate_proves_its_own_history_and_no_other() throws IOException {
        Path file = new Script("").write("r/x", "a").read("r/x", "a").writeTo(directory);
        History history = HistoryReader.read(file);
        Script.judge(history);
        StoredCertificate.write(history, directory);
        assertThat(StoredCertificate.provesAllOf(file, directory)).isTrue();

        new Script("").write("r/x", "a").read("r/x", "b").writeTo(directory);
        assertThatThrownBy(() -> StoredCertificate.provesAllOf(file, directory))
                .isInstanceOf(HarnessFailure.class)
                .hasMessageContaining("is impossible");

        History wrong = HistoryReader.read(file);
        Script.judge(wrong);
        StoredCertificate.write(wrong, directory);
        assertThat(directory.resolve(StoredCertificate.FILE)).doesNotExist();
    }
}
