package io.minos.scenarios.bench.mutation;

import java.util.List;

/**
 * A part of a response that no store guarantees, so that checks only hold it to a wider bound. The manual shows this
 * table, and a test compares the two.
 *
 * @param field as {@link FieldSite#field()} names it
 */
record UnguaranteedField(String field, String what, String source) {
    static final List<UnguaranteedField> ALL = List.of(
            new UnguaranteedField(
                    "Message.cancelReason",
                    "`cancelReason` of a watch response",
                    "It is free text (etcd's `rpc.proto`, `WatchResponse`)."),
            new UnguaranteedField(
                    "Facts.replica",
                    "whether a replica served a read",
                    "The client states it, and it only chooses the guarantees that apply."),
            new UnguaranteedField(
                    "MemberList.members",
                    "the order of members, alarms and leases in their lists",
                    "etcd's `rpc.proto` gives these lists no order."),
            new UnguaranteedField(
                    "Leases.ids",
                    "that a member's list of leases is current, before the final comparison of all members",
                    "A member answers from its own state (etcd's `v3_server.go`, `LeaseLeases`)."),
            new UnguaranteedField(
                    "Status.raftIndex",
                    "the exact indexes and sizes in a `status`, and whether its leader is current",
                    "A member reports its own state, field by field (etcd's `maintenance.go`, `Status`)."),
            new UnguaranteedField(
                    "TimeToLive.ttl",
                    "the time to live and the keys of a lease whose leader may have changed since the grant",
                    "A new leader extends every lease, and a deposed one still answers (etcd's `lessor.go`, `Promote`)."),
            new UnguaranteedField(
                    "Facts.raftTerm",
                    "`raftTerm` compared between members, or across a restart",
                    "It is the term of the last entry that the member applied (etcd's `server.go`, `apply`)."),
            new UnguaranteedField(
                    "response.text",
                    "the text of an error, and the order of a set, in Maelstrom's protocol",
                    "Only an error's code has a meaning, and a set has no order (Maelstrom's `doc/protocol.md` and `doc/workloads.md`)."),
            new UnguaranteedField(
                    "Try.token",
                    "whether a granted lock has a `token`",
                    "Fencing tokens are optional. One that is given is also in `create`, which is checked."),
            new UnguaranteedField(
                    "RangeResponse.kvs",
                    "the order of keys that sort as equal, and whether a keys-only range shows leases",
                    "etcd's sort is not stable, and since 3.7 it answers such a range from an index without leases."),
            new UnguaranteedField(
                    "ResponseOp.header",
                    "whether a response inside a transaction has a header, and which of the transaction's revisions it names",
                    "etcd's `rpc.proto` does not say."),
            new UnguaranteedField(
                    "Range.kvs",
                    "the order of keys in a range of a store without revisions",
                    "Redis's `KEYS` returns them in no order."));
}
