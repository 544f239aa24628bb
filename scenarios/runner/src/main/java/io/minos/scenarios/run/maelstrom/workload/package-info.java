/** What clients ask of a cluster of programs: the workloads of Maelstrom's {@code doc/workloads.md}, and the model that judges each. */
@NullMarked
package io.minos.scenarios.run.maelstrom.workload;

import org.jspecify.annotations.NullMarked;
