package io.minos.checker.check;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.minos.checker.history.History;
import io.minos.checker.history.HistoryReader;
import io.minos.checker.linear.Budget;
import io.minos.checker.registry.CheckContext;
import io.minos.checker.registry.CheckSelection;
import io.minos.checker.verdict.CheckResult;
import io.minos.checker.verdict.SkippedCheck;
import io.minos.checker.verdict.Verdict;
import java.io.ByteArrayInputStream;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A user's own client plans no workloads in the run event, and its operations must be checked all the same. */
class OwnClientHistoriesTest {
    private final List<String> lines = new ArrayList<>(List.of(
            "{'index':0,'time':0,'process':'runner','type':'info','f':'run','value':{'historyVersion':1}}"));

    @Test
    void a_counter_is_checked() {
        for (int sum = 1; sum <= 10; sum++) {
            ok("counter-add", "'key':'c','delta':1", "");
            ok("counter-read", "'key':'c'", ",'value':" + sum);
        }
        assertThat(notValid()).isEmpty();

        ok("counter-read", "'key':'c'", ",'value':9");
        assertOnly("counter", Verdict.INVALID, "only 10 was possible");
    }

    @Test
    void lists_are_checked() {
        ok("list-txn", "'ops':[{'key':'l','append':'1'}]", ",'lists':[]");
        ok("list-txn", "'ops':[{'key':'l','append':null}]", ",'lists':[{'elements':[]}]");

        assertOnly("list-append", Verdict.INVALID, "");
    }

    @Test
    void lists_that_stay_empty_do_not_pass_without_real_time_order() {
        guarantee("serializable");
        for (int element = 1; element <= 10; element++) {
            ok("list-txn", "'ops':[{'key':'l','append':'" + element + "'}]", ",'lists':[]");
            ok("list-txn", "'ops':[{'key':'l','append':null}]", ",'lists':[{'elements':[]}]");
        }

        assertOnly("list-append", Verdict.UNKNOWN, "a lost append would not show");
    }

    @Test
    void a_bank_is_the_accounts_that_were_opened_together_whatever_their_names() {
        ok("open-accounts", "'accounts':['a/x','b/y'],'balance':20", "");
        ok("open-accounts", "'accounts':['a/z'],'balance':7", "");
        ok("balances", "'accounts':['a/z']", ",'balances':[{'account':'a/z','balance':7}]");
        for (int moved = 1; moved <= 10; moved++) {
            ok("transfer", "'from':'b/y','to':'a/x','amount':1", ",'succeeded':true");
            balances(20 + moved, 20 - moved);
        }
        assertThat(notValid()).isEmpty();

        balances(30, 11);
        assertOnly("bank", Verdict.INVALID, "");
    }

    @ParameterizedTest
    @CsvSource({"strict-serializable, 29, only 30 was possible", "serializable, -1, read -1 in account a/x",
        "serializable, 41, a total of 41 in some of the accounts"})
    void a_read_of_some_accounts_is_checked(String isolation, int balance, String reason) {
        guarantee(isolation);
        ok("open-accounts", "'accounts':['a/x','b/y'],'balance':20", "");
        ok("transfer", "'from':'b/y','to':'a/x','amount':10", ",'succeeded':true");
        balanceOfX(30);
        assertOnly("bank", Verdict.UNKNOWN, "no read of the accounts was answered");

        balanceOfX(balance);
        assertOnly("bank", Verdict.INVALID, reason);
    }

    @Test
    void checks_that_the_scenario_does_not_list_are_reported_as_skipped() {
        lines.set(0, lines.get(0).replace("'historyVersion':1", "'historyVersion':1,'checks':['responses']"));
        writeAndRead();

        assertThat(CheckSelection.forRun(history(), CheckContext.NONE).skipped())
                .contains(new SkippedCheck("linearizable-register", "the scenario does not list it under checks"))
                .extracting(SkippedCheck::check).doesNotContain("responses", "evidence", "watch");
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
    void a_history_of_mostly_misspelled_operations_is_unknown() {
        writeAndRead();
        ok("Read", "'key':'a'", ",'kv':null");
        ok("Read", "'key':'a'", ",'kv':null");
        assertThat(notValid()).isEmpty();

        ok("Read", "'key':'a'", ",'kv':null");
        assertOnly("responses", Verdict.UNKNOWN, "kinds that Minos does not know: Read");
    }

    private void guarantee(String isolation) {
        String promises = "{'reads':'linearizable','isolation':'" + isolation + "','durable':true,'settleMillis':0}";
        lines.set(0, lines.get(0).replace("'historyVersion':1", "'historyVersion':1,'promises':" + promises));
    }

    private void balanceOfX(int x) {
        ok("balances", "'accounts':['a/x']", ",'balances':[{'account':'a/x','balance':" + x + "}]");
    }

    private void writeAndRead() {
        ok("write", "'key':'a','value':'1'", "");
        ok("read", "'key':'a'", ",'kv':{'key':'a','value':'1'}");
    }

    private void balances(int x, int y) {
        ok("balances", "'accounts':['a/x','b/y']",
                ",'balances':[{'account':'a/x','balance':" + x + "},{'account':'b/y','balance':" + y + "}]");
    }

    private void ok(String f, String arguments, String response) {
        String event = "{'index':%1$d,'time':%1$d,'process':'0','type':'%2$s','f':'%3$s','value':{%4$s}}";
        lines.add(event.formatted(lines.size(), "invoke", f, arguments));
        lines.add(event.formatted(lines.size(), "ok", f, arguments + response));
    }

    private void assertOnly(String check, Verdict verdict, String reason) {
        assertThat(notValid()).singleElement().satisfies(result -> {
            assertThat(result.check()).isEqualTo(check);
            assertThat(result.verdict()).isEqualTo(verdict);
            assertThat(result.reason()).contains(reason);
        });
    }

    private History history() {
        byte[] text = (String.join("\n", lines).replace('\'', '"') + "\n").getBytes(UTF_8);
        return HistoryReader.read(Path.of("history.jsonl"), new ByteArrayInputStream(text));
    }

    private List<CheckResult> notValid() {
        History history = history();
        return CheckSelection.forRun(history, CheckContext.NONE).checks().stream()
                .map(check -> check.check(history, Budget.unlimited()))
                .filter(result -> result.verdict() != Verdict.VALID).toList();
    }
}
