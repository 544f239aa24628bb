/** Runs users' own workloads: those that a scenario file defines, their programs, their probes and their final reads. */
@NullMarked
package io.minos.scenarios.scenario.workload;

import org.jspecify.annotations.NullMarked;
