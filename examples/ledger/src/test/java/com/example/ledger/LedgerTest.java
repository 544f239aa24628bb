package com.example.ledger;

import static io.minos.junit.VerdictAssert.assertThat;

import io.minos.junit.MinosTest;
import io.minos.junit.Verdict;

class LedgerTest {
    @MinosTest(scenario = "ledger.yaml")
    void the_ledger_is_linearizable(Verdict verdict) {
        assertThat(verdict).isValid();
    }

    @MinosTest(scenario = "ledger.yaml", set = "bug=snapshot-without-keys", hunt = "10m")
    void a_hunt_finds_the_planted_bug(Verdict verdict) {
        assertThat(verdict).isInvalid();
    }
}
