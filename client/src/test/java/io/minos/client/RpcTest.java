package io.minos.client;

import static org.assertj.core.api.Assertions.assertThat;

import io.minos.etcd.api.LeaseKeepAliveRequest;
import io.minos.etcd.api.MemberAddRequest;
import io.minos.etcd.api.MemberPromoteRequest;
import io.minos.etcd.api.PutRequest;
import io.minos.etcd.api.RangeRequest;
import org.junit.jupiter.api.Test;

class RpcTest {
    private static final Failure REFUSED = new Failure.Refusal(404, 5, "etcdserver: member not found");
    private static final Failure NOT_SENT =
            new Failure.Broken(Failure.Stage.NOT_SENT, Failure.Cause.REFUSED, "Connection refused");
    private static final Failure UNCLEAR = new Failure.Refusal(503, 14, "etcdserver: request timed out");

    @Test
    void a_refusal_proves_nothing_of_a_request_that_a_member_sends_on_to_leaders_until_one_answers() {
        assertThat(Rpc.MEMBER_ADD.failed(MemberAddRequest.getDefaultInstance(), REFUSED))
                .isInstanceOf(Outcome.Fail.class);
        assertThat(Rpc.MEMBER_PROMOTE.failed(MemberPromoteRequest.getDefaultInstance(), REFUSED))
                .isInstanceOf(Outcome.Info.class);
        assertThat(Rpc.LEASE_KEEP_ALIVE.failed(LeaseKeepAliveRequest.getDefaultInstance(), REFUSED))
                .isInstanceOf(Outcome.Info.class);
    }

    @Test
    void no_leader_is_definite_only_for_a_write_that_required_a_leader() {
        var noLeader = new Failure.Refusal(0, 14, "etcdserver: no leader");

        assertThat(Rpc.PUT.failed(PutRequest.getDefaultInstance(), noLeader, true))
                .isInstanceOf(Outcome.Fail.class);
        assertThat(Rpc.PUT.failed(PutRequest.getDefaultInstance(), noLeader, false))
                .isInstanceOf(Outcome.Info.class);
        assertThat(Rpc.MEMBER_PROMOTE.failed(MemberPromoteRequest.getDefaultInstance(), noLeader, true))
                .isInstanceOf(Outcome.Info.class);
    }

    @Test
    void a_message_above_the_receive_limit_is_definite_only_if_it_was_the_request() {
        PutRequest put = PutRequest.newBuilder().setLease(1).build();

        assertThat(Rpc.PUT.failed(put, new Failure.Refusal(0, 8, "grpc: received message larger than max (2 vs. 1)")))
                .isInstanceOf(Outcome.Fail.class);
        assertThat(Rpc.PUT.failed(put, new Failure.Refusal(0, 8, "grpc: received message larger than max (92 vs. 9)")))
                .isInstanceOf(Outcome.Info.class);
    }

    @Test
    void nobody_sends_on_what_never_arrived() {
        assertThat(Rpc.MEMBER_PROMOTE.failed(MemberPromoteRequest.getDefaultInstance(), NOT_SENT))
                .isInstanceOf(Outcome.Fail.class);
    }

    @Test
    void a_read_that_failed_had_no_effect_whatever_the_error() {
        assertThat(Rpc.RANGE.failed(RangeRequest.getDefaultInstance(), UNCLEAR)).isInstanceOf(Outcome.Fail.class);
        assertThat(Rpc.MEMBER_ADD.failed(MemberAddRequest.getDefaultInstance(), UNCLEAR))
                .isInstanceOf(Outcome.Info.class);
    }
}
