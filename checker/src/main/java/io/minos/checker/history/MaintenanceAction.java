package io.minos.checker.history;

import java.util.List;
import org.jspecify.annotations.Nullable;

/** The requests that only the workload {@code maintenance} sends. Members' ids are in hex. */
public sealed interface MaintenanceAction extends Action.Administration {
    String HASH_KV = "hash-kv";
    String STATUS = "status";
    String MEMBER_UPDATE = "member-update";

    /** The names of these requests in the history. */
    List<String> NAMES = List.of(HASH_KV, STATUS, MEMBER_UPDATE);

    /**
     * Asks a member for the hash of its own history of keys, from its last compaction up to a revision.
     *
     * @param revision 0 for the member's newest, which the header then names
     * @param compactRevision at most 0 if the member has never compacted
     * @param hashRevision up to which the member has hashed; 0 before etcd 3.6, which does not report it
     */
    @Name(HASH_KV)
    record HashKv(
            long revision,
            @Answer(required = true) @Nullable Long hash,
            @Answer(required = true) long compactRevision,
            @Answer long hashRevision)
            implements MaintenanceAction {
        public HashKv(long revision, @Nullable Long hash, long compactRevision) {
            this(revision, hash, compactRevision, 0);
        }

        public HashKv(long revision) {
            this(revision, null, 0);
        }

        @Override
        public String says() {
            return "hash the keys at " + (revision == 0 ? "the newest revision" : "revision " + revision)
                    + (hash == null
                            ? ""
                            : " → " + hash + (compactRevision > 0 ? ", compacted at " + compactRevision : ""));
        }
    }

    /** @param leader {@code 0} if the member knows none */
    @Name(STATUS)
    record Status(
            @Answer(required = true) @Nullable String version,
            @Answer(required = true) @Nullable String leader,
            @Answer long raftTerm,
            @Answer long raftIndex,
            @Answer long raftAppliedIndex,
            @Answer long dbSize,
            @Answer long dbSizeInUse,
            @Answer boolean learner,
            @Answer(required = true) @Nullable List<String> errors)
            implements MaintenanceAction {
        public Status {
            errors = errors == null ? null : List.copyOf(errors);
        }

        public Status() {
            this(null, null, 0, 0, 0, 0, 0, false, null);
        }

        @Override
        public String says() {
            return version == null
                    ? "status"
                    : "status → version " + version + (learner ? ", a learner" : "")
                            + ", leader " + leader + ", term " + raftTerm + ", committed " + raftIndex + ", applied "
                            + raftAppliedIndex + ", " + dbSizeInUse + " of " + dbSize + " bytes in use, errors "
                            + errors;
        }
    }

    /**
     * @param peerUrls separated by commas
     * @param members all members after the change, like {@code attributes}
     */
    @Name(MEMBER_UPDATE)
    record MemberUpdate(
            String id,
            String peerUrls,
            @Answer(required = true) @Nullable List<Member> members,
            @Answer(required = true) @Nullable List<MemberAttributes> attributes)
            implements MaintenanceAction {
        public MemberUpdate {
            members = members == null ? null : List.copyOf(members);
            attributes = attributes == null ? null : List.copyOf(attributes);
        }

        public MemberUpdate(String id, String peerUrls) {
            this(id, peerUrls, null, null);
        }

        @Override
        public String says() {
            return "update member " + id + " to " + peerUrls + (members == null ? "" : " → " + members);
        }
    }
}
