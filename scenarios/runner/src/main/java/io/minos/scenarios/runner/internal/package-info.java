/** What a run writes down about itself. */
@NullMarked
package io.minos.scenarios.runner.internal;

import org.jspecify.annotations.NullMarked;
