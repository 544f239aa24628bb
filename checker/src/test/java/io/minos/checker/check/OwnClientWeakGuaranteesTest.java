package io.minos.checker.check;

import static org.assertj.core.api.Assertions.assertThat;

import io.minos.checker.registry.CheckContext;
import io.minos.checker.registry.CheckSelection;
import io.minos.checker.verdict.CheckResult;
import io.minos.checker.verdict.SkippedCheck;
import io.minos.checker.verdict.Verdict;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Histories of a user's own client that declare weaker reads or isolation. */
class OwnClientWeakGuaranteesTest extends OwnClientFixture {
    @Test
    void lists_that_stay_empty_do_not_pass_without_real_time_order() {
        guarantee("linearizable", "serializable");
        for (int element = 1; element <= 10; element++) {
            ok("list-txn", "'ops':[{'key':'l','append':'" + element + "'}]", ",'lists':[]");
            ok("list-txn", "'ops':[{'key':'l','append':null}]", ",'lists':[{'elements':[]}]");
        }

        assertOnly("list-append", Verdict.UNKNOWN, "a lost append would not show");

        settle();
        ok("list-txn", "'ops':[{'key':'l','append':null}]", ",'lists':[{'elements':[]}]");
        assertOnly("list-append", Verdict.INVALID, "the final read #41 does not show it");
    }

    @ParameterizedTest
    @CsvSource({
        "strict-serializable, 29, only 30 was possible",
        "serializable, -1, read -1 in account a/x",
        "serializable, 41, a total of 41 in some of the accounts"
    })
    void a_read_of_some_accounts_is_checked(String isolation, int balance, String reason) {
        guarantee("linearizable", isolation);
        ok("open-accounts", "'accounts':['a/x','b/y'],'balance':20", "");
        ok("transfer", "'from':'b/y','to':'a/x','amount':10", ",'succeeded':true");
        balanceOfX(30);
        assertOnly("bank", Verdict.UNKNOWN, "no read of the accounts was answered");

        balanceOfX(balance);
        assertOnly("bank", Verdict.INVALID, reason);
    }

    @Test
    void a_counter_may_lag_until_the_store_has_settled() {
        guarantee("eventual", "read-uncommitted");
        countToTen();
        counter(9);
        assertOnly("counter", Verdict.UNKNOWN, "no final read of c came late enough for the store");

        settle();
        process++;
        counter(10);
        assertThat(notValid()).isEmpty();

        counter(9);
        assertOnly("counter", Verdict.INVALID, "ended at 9, although additions of 10 were acknowledged");
    }

    @Test
    void a_client_reads_its_own_additions() {
        guarantee("read-your-writes", "read-uncommitted");
        countToTen();
        process = 1;
        counter(9);
        assertOnly("counter", Verdict.UNKNOWN, "no final read");

        process = 0;
        counter(9);
        assertOnly("counter", Verdict.INVALID, "allow 10 to 10");
    }

    @Test
    void balances_that_are_read_after_the_store_has_settled_are_final() {
        guarantee("linearizable", "snapshot-isolation");
        openAndMoveTen();
        balances(29, 11);
        settle();
        balances(30, 10);
        assertThat(notValid()).isEmpty();

        balances(29, 11);
        assertOnly("bank", Verdict.INVALID, "where the transfers leave 30");
    }

    @Test
    void a_bank_that_no_check_covers_is_unknown() {
        guarantee("linearizable", "read-committed");
        openAndMoveTen();

        assertOnly("evidence", Verdict.UNKNOWN, "transfers cannot be checked");
    }

    @ParameterizedTest
    @CsvSource({
        "sequential, sequential-reads, 0",
        "sequential, sequential-reads, 1",
        "read-your-writes, read-your-writes, 0"
    })
    void a_range_has_the_guaranteed_level_of_reads(String reads, String check, int reader) {
        guarantee(reads, "read-uncommitted");
        writeAndRead();
        process = reader;
        ok("range", "'prefix':'a'", ",'kvs':[{'key':'a','value':'1'}],'count':1");
        assertThat(notValid()).isEmpty();

        ok("range", "'prefix':'a'", ",'kvs':[],'count':0");
        assertOnly(check, Verdict.INVALID, "");
    }

    @Test
    void a_client_finds_its_own_element_by_a_single_read() {
        guarantee("read-your-writes", "read-uncommitted");
        ok("add", "'key':'s/1','value':'1'", "");
        ok("members", "'prefix':'s/'", ",'kvs':[{'key':'s/1','value':'1'}],'count':1");
        ok("read", "'key':'s/1'", ",'kv':null");

        assertOnly("read-your-writes", Verdict.INVALID, "added s/1, and its later read misses it");
    }

    @Test
    void a_plain_read_among_weakly_isolated_transactions_is_unknown() {
        guarantee("linearizable", "snapshot-isolation");
        ok("txn", "'ops':[['r','a',null],['w','a','0']]", "");
        writeAndRead();

        assertThat(notValid()).anyMatch(result -> result.reason().contains("#5 reads a key of transactions outside"));
    }

    @Test
    void durability_is_reported_as_skipped_without_final_reads() {
        guarantee("sequential", "read-uncommitted");
        writeAndRead();

        assertThat(CheckSelection.forRun(history(), CheckContext.NONE).skipped())
                .extracting(SkippedCheck::check)
                .contains("durable-writes");
    }

    @ParameterizedTest
    @CsvSource({"sequential", "read-your-writes", "eventual"})
    void a_write_that_is_missing_after_the_store_has_settled_is_lost(String reads) {
        guarantee(reads, "read-uncommitted");
        writeAndRead();
        ok("write", "'key':'a','value':'2'", "");
        process++;
        read("1");
        assertThat(notValid()).noneMatch(result -> result.verdict() == Verdict.INVALID);

        settle();
        read("1");
        process++;
        read("1");
        assertOnly("durable-writes", Verdict.INVALID, "a is back at 1");
    }

    @ParameterizedTest
    @CsvSource({"sequential", "read-your-writes"})
    void clients_agree_after_the_store_has_settled(String reads) {
        guarantee(reads, "read-uncommitted");
        writeAndRead();
        settle();
        read("1");
        assertThat(notValid()).isEmpty();

        process++;
        ok("range", "'prefix':'a'", ",'kvs':[],'count':0");
        assertOnly("convergence", Verdict.INVALID, "#5 and #7 differ on a");
    }

    @Test
    void an_indeterminate_write_may_take_effect_after_the_store_has_settled() {
        guarantee("sequential", "read-uncommitted");
        writeAndRead();
        indeterminate("write", "'key':'a','value':'2'");
        settle();
        read("1");
        read("2");

        assertThat(notValid()).isEmpty();
    }

    @Test
    void a_transaction_that_is_missing_after_the_store_has_settled_is_lost() {
        guarantee("linearizable", "serializable");
        ok("txn", "'ops':[['w','a','1']]", "");
        settle();
        ok("txn", "'ops':[['r','a',null]]", "");

        assertThat(notValid()).anyMatch(result -> result.reason().startsWith("A lost write"));
    }

    @ParameterizedTest
    @CsvSource({"sequential, INVALID, must see at least 8", "read-your-writes, UNKNOWN, no final read"})
    void only_sequential_reads_of_a_counter_keep_what_they_have_seen(String reads, Verdict verdict, String reason) {
        guarantee(reads, "read-uncommitted");
        countToTen();
        process++;
        counter(7);
        ok("counter-add", "'key':'c','delta':1", "");
        counter(7);

        assertOnly("counter", verdict, reason);
    }

    @Test
    void eventual_agreement_needs_comparable_reads_of_two_clients() {
        guarantee("eventual", "read-uncommitted");
        writeAndRead();
        settle();
        read("1");
        assertOnly("eventual-reads", Verdict.UNKNOWN, "no two clients");

        process++;
        read("1");
        assertThat(notValid()).isEmpty();

        indeterminate("write", "'key':'a','value':'2'");
        read("2");
        process++;
        read("1");
        assertOnly("eventual-reads", Verdict.UNKNOWN, "no two clients");
    }

    @Test
    void a_stale_counter_shows_whole_additions() {
        guarantee("eventual", "read-uncommitted");
        countToTen();
        ok("counter-add", "'key':'c','delta':100", "");
        counter(103);
        assertOnly("counter", Verdict.UNKNOWN, "no final read");

        counter(50);
        assertOnly("counter", Verdict.INVALID, "read 50 in c, which no combination");
    }

    @Test
    void stale_balances_come_from_transfers_that_were_requested() {
        guarantee("linearizable", "serializable");
        openAndMoveTen();
        balances(20, 20);
        assertOnly("bank", Verdict.UNKNOWN, "no final read");

        balances(19, 21);
        assertOnly("bank", Verdict.INVALID, "read 19 in account a/x");
    }

    @Test
    void a_final_read_of_some_accounts_shows_every_transfer() {
        guarantee("linearizable", "serializable");
        openAndMoveTen();
        settle();
        balanceOfX(30);
        assertOnly("bank", Verdict.UNKNOWN, "no final read");

        balances(30, 10);
        balanceOfX(29);
        assertOnly("bank", Verdict.INVALID, "where the transfers leave 30");
    }

    @Test
    void a_failed_append_may_be_read_uncommitted_but_must_not_stay() {
        guarantee("eventual", "read-uncommitted");
        ok("list-txn", "'ops':[{'key':'l','append':'1'}]", ",'lists':[]");
        event("invoke", "list-txn", "'ops':[{'key':'l','append':'2'}]");
        event("fail", "list-txn", "'ops':[{'key':'l','append':'2'}]");
        ok("list-txn", "'ops':[{'key':'l','append':null}]", ",'lists':[{'elements':['1','2']}]");
        assertOnly("list-append", Verdict.UNKNOWN, "");

        settle();
        ok("list-txn", "'ops':[{'key':'l','append':null}]", ",'lists':[{'elements':['1','2']}]");
        assertOnly("list-append", Verdict.INVALID, "T2 appended 2 to l and failed");
    }

    @ParameterizedTest
    @CsvSource({
        "sequential, 0, true",
        "sequential, 2, true",
        "read-your-writes, 0, true",
        "read-your-writes, 2, false",
        "eventual, 0, false"
    })
    void the_order_in_which_a_client_saw_two_writes_decides_which_must_stay(String reads, int reader, boolean isLost) {
        guarantee(reads, "read-uncommitted");
        writeAndRead();
        process = 1;
        ok("write", "'key':'a','value':'2'", "");
        process = reader;
        read("1");
        read("2");
        settle();
        process = 3;
        read("1");
        process = 4;
        read("1");

        assertThat(notValid()).extracting(CheckResult::check).isEqualTo(isLost ? List.of("durable-writes") : List.of());
    }

    @Test
    void no_isolation_level_shows_an_append_before_it_was_requested() {
        guarantee("linearizable", "serializable");
        ok("list-txn", "'ops':[{'key':'l','append':null}]", ",'lists':[{'elements':['1']}]");
        process++;
        ok("list-txn", "'ops':[{'key':'l','append':'1'}]", ",'lists':[]");

        assertOnly("list-append", Verdict.INVALID, "before T2 appended 1 to l");
    }
}
