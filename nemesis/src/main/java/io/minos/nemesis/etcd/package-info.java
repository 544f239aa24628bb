/** Faults that speak etcd's API: its quota with the alarm NOSPACE, and gofail's failpoints. */
@NullMarked
package io.minos.nemesis.etcd;

import org.jspecify.annotations.NullMarked;
