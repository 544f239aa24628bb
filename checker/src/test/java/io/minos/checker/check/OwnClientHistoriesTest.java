package io.minos.checker.check;

import static org.assertj.core.api.Assertions.assertThat;

import io.minos.checker.linear.Budget;
import io.minos.checker.registry.CheckContext;
import io.minos.checker.registry.CheckSelection;
import io.minos.checker.rule.counter.CounterCheck;
import io.minos.checker.verdict.CheckResult;
import io.minos.checker.verdict.SkippedCheck;
import io.minos.checker.verdict.Verdict;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A user's own client plans no workloads in the run event, and its operations must be checked all the same. */
class OwnClientHistoriesTest extends OwnClientFixture {
    @Test
    void a_counter_is_checked() {
        countToTen();
        assertThat(notValid()).isEmpty();

        ok("counter-read", "'key':'c'", ",'value':9");
        assertOnly("counter", Verdict.INVALID, "although additions of ");
    }

    @Test
    void lists_are_checked() {
        ok("list-txn", "'ops':[{'key':'l','append':'1'}]", ",'lists':[]");
        ok("list-txn", "'ops':[{'key':'l','append':null}]", ",'lists':[{'elements':[]}]");

        assertOnly("list-append", Verdict.INVALID, "");
    }

    @Test
    void a_bank_is_the_accounts_that_were_opened_together_whatever_their_names() {
        ok("open-accounts", "'accounts':['a/z'],'balance':7", "");
        ok("balances", "'accounts':['a/z']", ",'balances':[{'account':'a/z','balance':7}]");
        openAndMoveTen();
        assertThat(notValid()).isEmpty();

        balances(30, 11);
        assertOnly("bank", Verdict.INVALID, "");
    }

    @Test
    void checks_that_the_scenario_does_not_list_are_reported_as_skipped() {
        lines.set(0, lines.get(0).replace("'historyVersion':1", "'historyVersion':1,'checks':['responses']"));
        writeAndRead();

        assertThat(CheckSelection.forRun(history(), CheckContext.NONE).skipped())
                .contains(new SkippedCheck("linearizable-register", "the scenario does not list it under checks"))
                .extracting(SkippedCheck::check)
                .doesNotContain("responses", "evidence", "watch");
    }

    @Test
    void a_transfer_between_banks_is_unknown() {
        ok("open-accounts", "'accounts':['a/x','b/y'],'balance':20", "");
        ok("open-accounts", "'accounts':['z'],'balance':7", "");
        ok("transfer", "'from':'z','to':'a/x','amount':1", ",'succeeded':true");
        balances(21, 20);

        assertOnly("bank", Verdict.UNKNOWN, "#5 uses accounts that no earlier open-accounts opened together");
    }

    @Test
    void a_read_of_one_element_must_show_it() {
        ok("add", "'key':'s/1','value':'1'", "");
        ok("members", "'prefix':'s/'", ",'kvs':[{'key':'s/1','value':'1'}],'count':1");
        ok("read", "'key':'s/1'", ",'kv':{'key':'s/1','value':'1'}");
        assertThat(notValid()).isEmpty();

        ok("read", "'key':'s/1'", ",'kv':null");
        assertOnly("set", Verdict.INVALID, "s/1 is lost");
    }

    @Test
    void writes_that_no_response_shows_are_unknown() {
        ok("read", "'key':'a'", ",'kv':null");
        ok("write", "'key':'a','value':'10'", "");
        assertOnly("evidence", Verdict.UNKNOWN, "no response shows a written value, of 1 register write");

        ok("read", "'key':'a'", ",'kv':{'key':'a','value':'10'}");
        assertThat(notValid()).isEmpty();
    }

    @Test
    void comparisons_that_always_fail_are_unknown() {
        writeAndRead();
        for (int value = 2; value < 42; value++) {
            ok("cas", "'key':'a','expect':'0','value':'" + value + "'", ",'succeeded':false");
        }

        assertOnly("evidence", Verdict.UNKNOWN, "none of 40 cas requests wrote, because every comparison failed");
    }

    @Test
    void a_misspelled_operation_makes_a_history_unknown() {
        writeAndRead();
        assertThat(notValid()).isEmpty();

        ok("Read", "'key':'a'", ",'kv':null");
        assertOnly("operations", Verdict.UNKNOWN, "no check knows 1 operation (Read)");
    }

    @Test
    void an_unknown_operation_may_have_deleted_the_key_that_a_later_read_misses() {
        writeAndRead();
        ok("delete-range", "'prefix':''", "");
        ok("read", "'key':'a'", ",'kv':null");

        assertThat(notValid()).extracting(CheckResult::verdict).containsOnly(Verdict.UNKNOWN);
        assertThat(notValid()).anyMatch(result -> result.reason().contains("(delete-range) may explain this"));
    }

    @ParameterizedTest
    @CsvSource({"15, 10", "10, 12"})
    void a_counter_neither_goes_back_nor_shows_part_of_an_addition(int possible, int impossible) {
        countToTen();
        indeterminate("counter-add", "'key':'c','delta':5");
        counter(possible);
        assertThat(notValid()).isEmpty();

        counter(impossible);
        assertOnly("counter", Verdict.INVALID, "No order of the operations on c");
    }

    @ParameterizedTest
    @CsvSource({"35, 30", "30, 32"})
    void a_transfer_is_neither_undone_nor_applied_in_part(int possible, int impossible) {
        openAndMoveTen();
        indeterminate("transfer", "'from':'b/y','to':'a/x','amount':5");
        balances(possible, 40 - possible);
        assertThat(notValid()).isEmpty();

        balances(impossible, 40 - impossible);
        assertOnly("bank", Verdict.INVALID, "No order of the operations on a/x");
    }

    @Test
    void an_overdraft_is_found_although_no_read_shows_it() {
        openAndMoveTen();
        ok("transfer", "'from':'b/y','to':'a/x','amount':11", ",'succeeded':false");
        assertThat(notValid()).isEmpty();

        ok("transfer", "'from':'b/y','to':'a/x','amount':11", ",'succeeded':true");
        ok("transfer", "'from':'a/x','to':'b/y','amount':11", ",'succeeded':true");
        balances(30, 10);
        assertOnly("bank", Verdict.INVALID, "No order");
    }

    @Test
    void a_search_that_gives_up_says_so() {
        countToTen();

        assertThat(new CounterCheck().check(history(), Budget.unlimited()).reason())
                .endsWith("; linearizable");
        assertThat(new CounterCheck().check(history(), Budget.ofSteps(1, 1)).reason())
                .contains("gave up on 1 of 1");
    }

    @Test
    void opening_accounts_again_does_not_hide_what_came_before() {
        openAndMoveTen();
        balances(99, 99);
        openAndMoveTen();

        assertOnly("bank", Verdict.UNKNOWN, "opens an account a second time");
    }
}
