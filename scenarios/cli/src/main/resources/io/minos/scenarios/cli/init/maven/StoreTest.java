package com.example;

import static io.minos.junit.VerdictAssert.assertThat;

import io.minos.junit.MinosTest;
import io.minos.junit.Verdict;

class StoreTest {
    /** With {@code hunt = "10m"}, Minos draws scenarios for that long, and shrinks the first that fails. */
    @MinosTest(scenario = "NAME.yaml")
    void the_store_follows_its_model(Verdict verdict) {
        assertThat(verdict).isValid();
    }
}
