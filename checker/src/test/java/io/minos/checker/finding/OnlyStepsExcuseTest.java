package io.minos.checker.finding;

import static io.minos.checker.finding.Script.check;
import static io.minos.checker.finding.Script.kv;
import static org.assertj.core.api.Assertions.assertThat;

import io.minos.checker.verdict.CheckResult;
import io.minos.checker.verdict.Judgement;
import io.minos.checker.verdict.Verdict;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.function.Function;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

/** A fault that may lose writes excuses what a step in its window explains, and nothing else. */
class OnlyStepsExcuseTest {
    private static final String STRONGEST =
            "'promises':{'reads':'linearizable','isolation':'strict-serializable','settleMillis':1000,";
    private static final String NOT_DURABLE = STRONGEST + "'durable':false,'lostUnder':['kill','power-cut']}";
    private static final String EXCEPT = STRONGEST + "'durable':true,'except':['kill','partition']}";
    private static final List<String> FAULTS = List.of("kill", "power-cut", "partition", "pause");

    @TempDir
    Path directory;

    /** Some operations of one workload, which are legal or else impossible in one response. */
    private enum Episode {
        REGISTER {
            @Override
            void play(Store store, boolean wrong) {
                long first = store.write("r/x", "a");
                long second = store.write("r/x", "b");
                store.read("r/x", wrong ? kv("r/x", "a", first, first, 1, 0) : kv("r/x", "b", first, second, 2, 0));
            }
        },
        REVISION {
            @Override
            void play(Store store, boolean wrong) {
                long first = store.write("r/x", "a");
                store.script.write("r/y", "a", wrong ? first : ++store.revision);
            }
        },
        VERSION {
            @Override
            void play(Store store, boolean wrong) {
                long first = store.write("r/x", "a");
                store.read("r/x", kv("r/x", "b", first, store.write("r/x", "b"), wrong ? 3 : 2, 0));
            }
        },
        SET {
            @Override
            void play(Store store, boolean wrong) {
                long added = store.change("add", "'key':'s/1/a','value':'a'", "");
                store.ask(
                        "members",
                        "'prefix':'s/1/'",
                        wrong
                                ? "'count':0,'kvs':[]"
                                : "'count':1,'kvs':[" + kv("s/1/a", "a", added, added, 1, 0) + "]");
            }
        },
        TRANSACTION {
            @Override
            void play(Store store, boolean wrong) {
                store.change("txn", "'ops':[['w','t/a','1'],['w','t/b','1']]", "");
                store.change("txn", "'ops':[['w','t/a','2'],['w','t/b','2']]", "");
                store.script
                        .line("1", "invoke", "txn", "'ops':[['r','t/a',null],['r','t/b',null]]", "")
                        .line(
                                "1",
                                "ok",
                                "txn",
                                "'ops':[['r','t/a','2'],['r','t/b','" + (wrong ? 1 : 2) + "']]",
                                ",'facts':{'revision':" + store.revision + "}");
            }
        },
        COUNTER {
            @Override
            void play(Store store, boolean wrong) {
                store.script
                        .ok("counter-add", "'key':'n/1','delta':2", "")
                        .ok("counter-add", "'key':'n/1','delta':3", "")
                        .ok("counter-read", "'key':'n/1'", "'value':" + (wrong ? 2 : 5));
            }
        },
        LEASE {
            @Override
            void play(Store store, boolean wrong) {
                store.ask("lease-grant", "'lease':1,'ttl':60", "");
                long put = store.change("lease-put", "'lease':1,'key':'l/1','value':'a'", "");
                store.change("lease-revoke", "'lease':1", "");
                store.ask(
                        "range",
                        "'prefix':'l/'",
                        wrong ? "'count':1,'kvs':[" + kv("l/1", "a", put, put, 1, 1) + "]" : "'count':0,'kvs':[]");
            }
        },
        LOCK {
            @Override
            void play(Store store, boolean wrong) {
                store.ask("lease-grant", "'lease':1,'ttl':6000", "");
                store.ask("lease-grant", "'lease':2,'ttl':6000", "");
                long first = store.revision + 1;
                String holder = kv("k/0/1", "", first, first, 1, 1);
                store.change(
                        "lock-try",
                        "'lock':'k/0/','key':'k/0/1','lease':1",
                        "'entered':true,'create':" + first + ",'owner':" + holder);
                store.change(
                        "lock-try",
                        "'lock':'k/0/','key':'k/0/2','lease':2",
                        "'entered':true,'create':" + (first + 1) + ",'owner':"
                                + (wrong ? kv("k/0/2", "", first + 1, first + 1, 1, 2) : holder));
            }
        },
        ELECTION {
            @Override
            void play(Store store, boolean wrong) {
                store.ask("lease-grant", "'lease':1,'ttl':6000", "");
                String leader = "'key':'v/election/1','rev':" + (store.revision + 1);
                store.change("election-campaign", "'name':'v/election','lease':1,'value':'a'", leader);
                String proclamation = "'name':'v/election','lease':1,'value':'b'," + leader;
                store.change("election-resign", "'name':'v/election','lease':1," + leader, "");
                if (wrong) store.change("election-proclaim", proclamation, "");
                else store.script.fail("election-proclaim", proclamation, "election-not-leader");
            }
        },
        WATCH {
            @Override
            void play(Store store, boolean wrong) {
                store.script
                        .watch("'prefix':'r/x','startRevision':0")
                        .deliver("'revision':" + store.revision + ",'created':true,'events':[]");
                long first = store.write("r/x", "a");
                long second = store.write("r/x", "b");
                String skipped = wrong ? "" : "{'type':'put','kv':" + kv("r/x", "a", first, first, 1, 0) + "},";
                store.script
                        .deliver("'revision':" + second + ",'events':[" + skipped + "{'type':'put','kv':"
                                + kv("r/x", "b", first, second, 2, 0) + "}]")
                        .line("900", "ok", "watch", "'watch':'w','prevKv':false,'prefix':'r/x','startRevision':0", "");
            }
        },
        COMPACTION {
            @Override
            void play(Store store, boolean wrong) {
                long first = store.write("r/x", "a");
                store.write("r/x", "b");
                store.ask("compact", "'revision':" + first, "");
                store.script.fail("compact", "'revision':" + (wrong ? first + 1 : first), "compacted");
            }
        };

        abstract void play(Store store, boolean wrong);
    }

    /** Writes a script as a store with revisions answers. */
    private static final class Store {
        final Script script;
        long revision = 1;
        private int faults;

        Store(String header) {
            script = new Script(header);
        }

        long change(String f, String request, String response) {
            script.ok(f, request, response, ++revision);
            return revision;
        }

        void ask(String f, String request, String response) {
            script.ok(f, request, response, revision);
        }

        long write(String key, String value) {
            return change("write", "'key':'" + key + "','value':'" + value + "'", "");
        }

        void read(String key, String kv) {
            ask("read", "'key':'" + key + "'", "'kv':" + kv);
        }

        void use(String key) {
            long written = write(key, "a");
            read(key, kv(key, "a", written, written, 1, 0));
        }

        /** @param undone the number of the latest revisions that the fault takes back */
        void fault(String kind, int undone) {
            String id = "'id':'f" + ++faults + "'";
            script.note("fault-inject", id + ",'kind':'" + kind + "','target':['n3']");
            revision -= undone;
            use("r/during" + faults);
            script.note("fault-heal", id)
                    .note(
                            "fault-healed",
                            id + ",'effective':true,'evidence':[{'what':'test','detail':'it took effect'}]")
                    .sleep(2);
            use("r/after" + faults);
        }
    }

    /** Some of the faults before the episode lose a write, so that the certificate has steps and periods. */
    private Judgement judgeAmongFaults(Episode episode, boolean wrong, long seed) {
        var random = new Random(seed);
        var store = new Store(random.nextBoolean() ? NOT_DURABLE : EXCEPT);
        for (int i = random.nextInt(3); i > 0; i--) {
            boolean loses = random.nextBoolean();
            store.write("r/early" + i, "a");
            store.fault(loses ? "kill" : FAULTS.get(random.nextInt(FAULTS.size())), loses ? 1 : 0);
            if (loses) store.read("r/early" + i, "null");
        }
        store.script.sleep(random.nextInt(10, 600));
        episode.play(store, wrong);
        store.script.sleep(random.nextInt(10, 600));
        for (int i = random.nextInt(3); i > 0; i--) {
            store.fault(FAULTS.get(random.nextInt(FAULTS.size())), 0);
        }
        return store.script.judge(directory);
    }

    @ParameterizedTest
    @EnumSource
    void no_fault_excuses_a_violation_outside_its_window(Episode episode) {
        for (long seed = 0; seed < 20; seed++) {
            Judgement twin = judgeAmongFaults(episode, false, seed * 7919);
            assertThat(twin.verdict()).as("seed %d: %s", seed, twin.reason()).isNotEqualTo(Verdict.INVALID);
            assertThat(check(twin, Certification.NAME).verdict())
                    .as("seed %d: %s", seed, twin.reason())
                    .isEqualTo(Verdict.VALID);
            assertThat(judgeAmongFaults(episode, true, seed * 7919).verdict())
                    .as("seed %d", seed)
                    .isEqualTo(Verdict.INVALID);
        }
    }

    @Test
    void a_lost_write_may_give_its_revision_away() {
        Function<String, Judgement> under = header -> {
            var store = new Store(header);
            store.write("r/x", "a");
            store.fault("kill", 1);
            store.read("r/x", "null");
            return store.script.judge(directory);
        };

        assertThat(check(under.apply(NOT_DURABLE), Certification.NAME).facts())
                .containsEntry("steps", Map.of("lost-write", 1L));
        assertThat(under.apply(NOT_DURABLE).verdict()).isEqualTo(Verdict.VALID);
        assertThat(under.apply(STRONGEST + "'durable':true}").verdict()).isEqualTo(Verdict.INVALID);
    }

    @ParameterizedTest
    @CsvSource({"b, 2, 3, 2, false", "b, 3, 3, 2, true", "b, 2, 3, 1, true", "a, 2, 3, 2, false"})
    void a_write_that_survives_a_loss_keeps_its_revisions(
            String value, long create, long mod, long version, boolean isWrong) {
        for (String header : List.of(NOT_DURABLE, EXCEPT)) {
            Judgement judgement = survivor(header, value, kv("r/kept", value, create, mod, version, 0));

            assertThat(judgement.verdict()).as(judgement.reason()).isEqualTo(isWrong ? Verdict.INVALID : Verdict.VALID);
        }
    }

    @Test
    void only_a_repetition_gives_a_value_another_revision() {
        String repeated = kv("r/kept", "b", 2, 4, 3, 0);

        assertThat(check(survivor(EXCEPT, "b", repeated), Certification.NAME)
                        .facts()
                        .get("steps"))
                .asString()
                .contains("duplicate-write=1");
        assertThat(survivor(NOT_DURABLE, "b", repeated).verdict()).isEqualTo(Verdict.INVALID);
    }

    private Judgement survivor(String header, String value, String shown) {
        var store = new Store(header);
        store.write("r/kept", "a");
        store.write("r/kept", value);
        store.write("r/lost", "a");
        store.fault("kill", 1);
        store.read("r/lost", "null");
        store.script.sleep(600);
        store.read("r/kept", shown);
        return store.script.judge(directory);
    }

    @ParameterizedTest
    @CsvSource({"k/0/1, info, false", "k/0/2, info, true", "k/0/1, fail, true"})
    void only_a_write_of_its_own_may_come_between_the_read_and_the_write_of_a_holder(
            String sender, String end, boolean isWrong) {
        String guard = "'key':'k/data','create':2,'fenced':true,'holder':";
        String between = guard + "'" + sender + "','value':'a'";
        Script script = new Script("")
                .ok("lease-grant", "'lease':1,'ttl':600", "", 1)
                .ok(
                        "lock-try",
                        "'lock':'k/0/','key':'k/0/1','lease':1",
                        "'entered':true,'create':2,'owner':" + kv("k/0/1", "", 2, 2, 1, 1),
                        2)
                .line("700", "invoke", "guarded-write", between, "")
                .line("700", end, "guarded-write", between, ",'error':'timeout'")
                .ok("guarded-read", "'key':'k/data','holder':'k/0/1'", "'kv':null", 2)
                .ok(
                        "guarded-write",
                        guard + "'k/0/1','value':'b'",
                        "'succeeded':true,'prev':" + kv("k/data", "a", 3, 3, 1, 0),
                        4);

        assertThat(check(script.judge(directory), "lock").verdict() == Verdict.INVALID)
                .isEqualTo(isWrong);
    }

    @ParameterizedTest
    @CsvSource({
        "election-campaign, 2, false",
        "election-campaign, 3, true",
        "service-lock, 2, false",
        "service-lock, 3, true",
        "election-proclaim, 1, true"
    })
    void only_a_lease_that_has_ended_is_refused_in_a_queue(String f, long lease, boolean isWrong) {
        String leader = "'key':'v/e/1','rev':2";
        Script script = new Script("")
                .ok("lease-grant", "'lease':1,'ttl':600", "", 1)
                .ok("lease-grant", "'lease':2,'ttl':600", "", 1)
                .ok("lease-grant", "'lease':3,'ttl':600", "", 1)
                .ok("election-campaign", "'name':'v/e','lease':1,'value':'a'", leader, 2)
                .ok("lease-revoke", "'lease':2", "", 2)
                .fail(
                        f,
                        "'name':'v/e','lease':" + lease + (f.equals("service-lock") ? "" : ",'value':'b'")
                                + (lease == 1 ? "," + leader : ""),
                        "lease-not-found");

        assertThat(script.judge(directory).verdict() == Verdict.INVALID).isEqualTo(isWrong);
    }

    @Test
    void a_comparison_of_a_revision_tells_two_orders_of_indeterminate_writes_apart() {
        String deletion = "'ops':[['r','t/a',null],['d','t/a',null]],'if':[{'key':'t/a','value':null,'mod':0}]";
        Script script = new Script("")
                .write("r/x", "a", 2)
                .timeOut("txn", "'ops':[['w','t/c','1'],['w','t/a','2']]")
                .timeOut("txn", "'ops':[['d','t/a',null]]")
                .timeOut("txn", "'ops':[['w','t/c','3']]")
                .ok("guarded-txn", deletion, "'succeeded':true", 5)
                .timeOut(
                        "guarded-txn",
                        "'ops':[['w','t/c','4'],['w','t/a','5']],'if':[{'key':'t/c','value':'3','mod':5}]")
                .ok(
                        "range",
                        "'prefix':'t/'",
                        "'count':2,'kvs':[" + kv("t/a", "5", 6, 6, 1, 0) + "," + kv("t/c", "4", 3, 6, 3, 0) + "]",
                        6);

        assertThat(check(script.judge(directory), Certification.NAME).verdict()).isEqualTo(Verdict.VALID);
    }

    @Test
    void a_lease_is_lost_together_with_its_key() {
        Function<Boolean, Judgement> run = comesBack -> new Script(NOT_DURABLE)
                .ok("lease-grant", "'lease':1,'ttl':600", "")
                .ok("lease-put", "'lease':1,'key':'l/1','value':'a'", "")
                .fault("kill")
                .sleep(5)
                .ok("lease-keep-alive", "'lease':1", "'ttl':0")
                .ok("range", "'prefix':'l/'", "'count':0,'kvs':[]")
                .sleep(5)
                .ok("lease-keep-alive", "'lease':1", "'ttl':" + (comesBack ? 600 : 0))
                .judge(directory);

        assertThat(check(run.apply(false), Certification.NAME).facts())
                .containsEntry("steps", Map.of("lost-write", 2L));
        assertThat(run.apply(true).verdict()).isEqualTo(Verdict.INVALID);
    }

    @Test
    void a_divergence_ends_with_the_next_acknowledged_write_of_its_key() {
        Function<Boolean, CheckResult> run = isRewritten -> {
            Script script = new Script(EXCEPT)
                    .write("r/x", "a")
                    .write("r/x", "b")
                    .fault("kill")
                    .sleep(60)
                    .read("r/x", "b");
            if (isRewritten) script.write("r/x", "c");
            return check(
                    script.ok(
                                    "final-read",
                                    "'prefix':'r/x','serializable':false",
                                    "'count':1,'kvs':[" + kv("r/x", "a") + "]")
                            .judge(directory),
                    "linearizable-register");
        };

        assertThat(run.apply(false).verdict()).isNotEqualTo(Verdict.INVALID);
        assertThat(run.apply(true).verdict()).isEqualTo(Verdict.INVALID);
    }

    @Test
    void a_write_that_vanishes_is_a_lost_write_only_if_it_was_acknowledged() {
        Function<Boolean, CheckResult> run = isAcknowledged -> {
            Script script = new Script("").write("r/x", "a");
            if (isAcknowledged) script.write("r/x", "b");
            else script.timeOut("write", "'key':'r/x','value':'b'");
            return check(
                    script.read("r/x", "b")
                            .fault("kill")
                            .read("r/x", "a")
                            .ok(
                                    "final-read",
                                    "'prefix':'r/x','serializable':false",
                                    "'count':1,'kvs':[" + kv("r/x", "a") + "]")
                            .judge(directory),
                    Certification.NAME);
        };

        assertThat(run.apply(false).facts()).containsEntry("steps", Map.of("dirty-read", 1L));
        assertThat(run.apply(true).facts()).containsEntry("steps", Map.of("lost-write", 1L));
    }

    @Test
    void a_stale_read_after_a_fault_explains_no_stale_transaction_long_before_it() {
        Function<Boolean, Judgement> run = isStale -> new Script("")
                .ok("txn", "'ops':[['w','t/a','1']]", "")
                .ok("txn", "'ops':[['w','t/a','2']]", "")
                .line("1", "invoke", "txn", "'ops':[['r','t/a',null]]", "")
                .line("1", "ok", "txn", "'ops':[['r','t/a','" + (isStale ? 1 : 2) + "']]", "")
                .sleep(600)
                .write("r/x", "a")
                .fault("kill")
                .write("r/x", "b")
                .read("r/x", "a")
                .read("r/x", "b")
                .judge(directory);

        assertThat(check(run.apply(false), Certification.NAME).facts())
                .containsEntry("steps", Map.of("stale-read", 1L));
        assertThat(check(run.apply(true), "linearizable-txn").anomalies())
                .isNotEmpty()
                .allSatisfy(anomaly ->
                        assertThat(anomaly.prelude().origin().relaxations()).doesNotContain("stale-read"));
    }

    @Test
    void one_response_without_a_revision_leaves_the_others_checked() {
        Function<Integer, Verdict> run = last -> check(
                        new Script("")
                                .write("r/x", "a", 2)
                                .read("r/x", "a")
                                .write("r/y", "a", 3)
                                .write("r/z", "a", last)
                                .judge(directory),
                        "linearizable-register")
                .verdict();

        assertThat(run.apply(4)).isEqualTo(Verdict.VALID);
        assertThat(run.apply(3)).isEqualTo(Verdict.INVALID);
    }

    @Test
    void a_value_that_only_a_failed_request_has_sent_is_from_nowhere() {
        Judgement judgement = new Script("")
                .write("r/x", "a", 2)
                .fail("write", "'key':'r/x','value':'b'", "refused")
                .ok("read", "'key':'r/x'", "'kv':" + kv("r/x", "b", 2, 3, 2, 0), 3)
                .judge(directory);

        assertThat(check(judgement, "linearizable-register").anomalies())
                .extracting(anomaly -> anomaly.shape())
                .containsExactly("from-nowhere");
    }
}
