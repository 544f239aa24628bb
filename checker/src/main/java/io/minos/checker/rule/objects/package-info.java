/** What the workloads of lists, counters and accounts share: how they are built from keys, and read back. */
@NullMarked
package io.minos.checker.rule.objects;

import org.jspecify.annotations.NullMarked;
