/** Faults as values, their evidence, and the nemesis that injects, heals and records them. */
@NullMarked
package io.minos.nemesis.fault;

import org.jspecify.annotations.NullMarked;
