package io.minos.scenarios.store.support;

import static org.assertj.core.api.Assertions.assertThat;

import io.minos.checker.history.Action;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

class OutdatedVersionsTest {
    private static final Action.Cas CAS = new Action.Cas("x", "old", "new");

    private final OutdatedVersions versions = new OutdatedVersions();

    @Test
    void a_wrong_expectation_gets_the_latest_version_that_is_certainly_outdated() {
        LongStream.of(3, 5, 8, 8, 4).forEach(version -> versions.saw("x", version));

        assertThat(versions.of(CAS, 9)).hasValue(8);
        assertThat(versions.of(CAS, 8)).hasValue(5);
        assertThat(versions.of(CAS, 5)).as("after a stale read or a lost write").isEmpty();
    }

    @Test
    void only_a_request_that_expects_a_missing_key_may_create_it() {
        versions.saw("x", 3);

        assertThat(versions.of(CAS, 3)).isEmpty();
        assertThat(versions.of(new Action.Cas("x", null, "new"), 3)).hasValue(0);
    }
}
