/**
 * Identifies the build that a run has tested. {@link BuildObserver} records the files that the nodes use, and
 * {@link CandidateBuild} compares that record with the files as they are now.
 */
@NullMarked
package io.minos.scenarios.os.build;

import org.jspecify.annotations.NullMarked;
