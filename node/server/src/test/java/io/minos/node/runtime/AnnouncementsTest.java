package io.minos.node.runtime;

import static io.minos.node.apply.Command.RequestCase.CLUSTER_VERSION;
import static io.minos.node.apply.Command.RequestCase.PUBLISH_MEMBER;
import static org.assertj.core.api.Assertions.assertThat;

import io.minos.etcd.api.Member;
import io.minos.node.apply.Command;
import io.minos.node.mvcc.Stamp;
import io.minos.node.raft.Membership;
import io.minos.node.raft.RaftStatus;
import io.minos.node.raft.Role;
import io.minos.node.replica.Publication;
import io.minos.node.replica.Published;
import io.minos.node.v2.auth.V2Auth;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.TreeSet;
import org.junit.jupiter.api.Test;

class AnnouncementsTest {
    private static final long SELF = 1;
    private static final long OTHER = 2;

    private final Announcements announcements =
            new Announcements(new Publication(SELF, "n1", List.of()), Duration.ofSeconds(7));
    private String publishedName = "";
    private String version = "";

    private List<Command.RequestCase> due(long term, long leader, long millis) {
        var raft = new RaftStatus(
                SELF,
                leader == SELF ? Role.LEADER : Role.FOLLOWER,
                term,
                leader,
                0,
                0,
                0,
                0,
                Membership.ofVoters(List.of(SELF, OTHER)));
        var members = new TreeMap<>(Map.of(
                SELF, Member.newBuilder().setID(SELF).setName(publishedName).build()));
        var now = new Published(
                raft,
                1,
                0,
                0,
                new Stamp(0, SELF, term),
                List.of(),
                members,
                new TreeSet<>(),
                V2Auth.INITIAL,
                0,
                0,
                0,
                0,
                0,
                0,
                false,
                List.of());
        return announcements.due(now, version, millis * 1_000_000).stream()
                .map(Command::getRequestCase)
                .toList();
    }

    @Test
    void a_leader_with_a_slow_disk_proposes_each_command_once() {
        assertThat(due(1, 0, 0)).isEmpty();
        assertThat(due(2, SELF, 0)).containsExactly(CLUSTER_VERSION, PUBLISH_MEMBER);
        assertThat(due(2, SELF, 6_999)).isEmpty();
        assertThat(due(2, SELF, 7_000)).as("the request's timeout").containsExactly(CLUSTER_VERSION, PUBLISH_MEMBER);
    }

    @Test
    void a_follower_repeats_its_publication_soon_and_at_once_for_a_new_leader() {
        assertThat(due(2, OTHER, 0)).containsExactly(PUBLISH_MEMBER);
        assertThat(due(2, OTHER, 499)).isEmpty();
        assertThat(due(2, OTHER, 500)).containsExactly(PUBLISH_MEMBER);
        assertThat(due(3, OTHER, 501)).containsExactly(PUBLISH_MEMBER);
    }

    @Test
    void the_leader_of_an_older_data_directory_records_only_the_version() {
        publishedName = "n1";
        assertThat(due(2, OTHER, 0)).isEmpty();
        assertThat(due(3, SELF, 0)).containsExactly(CLUSTER_VERSION);
        version = "3.4.0";
        assertThat(due(4, SELF, 60_000)).isEmpty();
    }
}
