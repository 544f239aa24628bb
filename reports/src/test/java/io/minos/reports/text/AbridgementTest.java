package io.minos.reports.text;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class AbridgementTest {
    private static final String OTHERS = "read t/10 → v1 (mod 3, version 2), ".repeat(4);

    @Test
    void a_long_transaction_keeps_the_named_keys_and_values_and_all_ranges() {
        var abridgement = new Abridgement("x", "T1 read t/1, and missed v7.");

        assertThat(abridgement.operation("txn [read x, " + OTHERS + "read t/1, write y=v7, delete [a, z), read y]"))
                .isEqualTo("txn [read x, …, read t/1, write y=v7, delete [a, z), …]");
        assertThat(abridgement.operation("txn [" + "[r y 1] ".repeat(20) + "[w x 2]]"))
                .isEqualTo("txn [… [w x 2]]");
    }

    @Test
    void a_long_list_keeps_the_place_where_it_differs() {
        var abridgement = new Abridgement("x", "x is 1 2 3 4 5 6 7 8 9");

        assertThat(abridgement.operation("txn [" + OTHERS + "read x → 1 2 3 4 6 5 7 8 9]"))
                .isEqualTo("txn […, read x → 1 … 4 6 … 8 9]");
    }

    @Test
    void short_operations_and_unpaired_brackets_stay_whole() {
        String deep = "[".repeat(99) + "]".repeat(99);
        for (String text : new String[] {"txn [read x, read y]", "] txn [" + OTHERS, deep}) {
            assertThat(new Abridgement("x", "").operation(text)).isEqualTo(text);
        }
    }
}
