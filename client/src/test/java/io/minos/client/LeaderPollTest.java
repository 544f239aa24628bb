package io.minos.client;

import static org.assertj.core.api.Assertions.assertThat;

import io.minos.etcd.api.StatusResponse;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class LeaderPollTest {
    private static Optional<StatusResponse> follows(long leader) {
        return Optional.of(
                StatusResponse.newBuilder().setLeader(leader).setRaftTerm(7).build());
    }

    /** The third may be the one whose silence made the others look for a new leader. */
    @Test
    void two_of_three_tell_who_leads_or_that_nobody_does_and_the_third_need_not_answer() {
        var led = new LeaderPoll(3, 3, id -> true);
        led.answered(follows(5));
        led.answered(follows(5));
        assertThat(led.result()).map(StatusResponse::getLeader).contains(5L);

        var leaderless = new LeaderPoll(3, 3, id -> true);
        leaderless.answered(follows(0));
        leaderless.answered(follows(0));
        assertThat(leaderless.result()).isEmpty();
    }
}
