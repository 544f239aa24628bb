/** The checks that are about time or about the run: service, recovery, evidence, exits and logs. */
@NullMarked
package io.minos.checker.measure;

import org.jspecify.annotations.NullMarked;
