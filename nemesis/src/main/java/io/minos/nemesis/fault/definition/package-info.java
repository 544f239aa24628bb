/** What every kind of fault is built from: its definition, its parameters and its life cycle. */
@NullMarked
package io.minos.nemesis.fault.definition;

import org.jspecify.annotations.NullMarked;
