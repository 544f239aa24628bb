/**
 * The plain store: a small, correct store with every message group of the adapter protocol. It uses nothing of Minos.
 *
 * <p>The first node is the primary for good. It turns each request into changes of one sorted table, syncs them to its
 * log, and streams them to the replicas. A replica forwards writes, and serves a read once it has reached the primary's
 * index. A replica may lose its files, but the primary may not.
 *
 * <p>Mutants are named after their lines, so an edit here renames them.
 */
@NullMarked
package io.minos.scenarios.bench.plainstore;

import org.jspecify.annotations.NullMarked;
