/**
 * The logic of one member, as a pure function from events to effects.
 *
 * <p>A snapshot is due after a number of entries. The leader postpones it while a live follower is receiving an older
 * snapshot, or would have to start over with the new one. Otherwise that follower could receive one snapshot after
 * another and never catch up; etcd pauses log compaction for the same reason. A snapshot that is due because of the
 * log's size in bytes waits for no follower.
 *
 * <p>A lease is renewed only after a ReadIndex round, and an expiry takes effect only if it commits in the term in
 * which it was proposed. A leader that was paused and deposed can therefore neither renew nor revoke a lease.
 */
@NullMarked
package io.minos.node.replica;

import org.jspecify.annotations.NullMarked;
