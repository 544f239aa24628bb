package io.minos.scenarios.store.etcd;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class ChangeTimeoutTest {
    @Test
    void a_cluster_gets_the_full_time_again_only_once_a_member_serves() {
        var timeout = new ChangeTimeout();
        assertThat(timeout.expired()).hasSeconds(60);
        assertThat(timeout.expired()).hasSeconds(10);

        timeout.memberServed();
        assertThat(timeout.current()).hasSeconds(60);
    }
}
