/** A store's profile: what is particular to one store, read from a data file. */
@NullMarked
package io.minos.checker.check.profile;

import org.jspecify.annotations.NullMarked;
