/** The workloads of queues, logs and ids, which are written as a user's own workloads are. */
@NullMarked
package io.minos.checker.rule.queue;

import org.jspecify.annotations.NullMarked;
