/**
 * The replicated state machine: what the log's commands mean. Pure: no threads, clocks or I/O (a snapshot goes to a stream
 * the caller gives).
 *
 * <p>Whether a member rejects an entry depends only on replicated alarms, never on its own size. Otherwise members of
 * different sizes would diverge. The quota is therefore checked before a command is proposed.
 */
@NullMarked
package io.minos.node.apply;

import org.jspecify.annotations.NullMarked;
