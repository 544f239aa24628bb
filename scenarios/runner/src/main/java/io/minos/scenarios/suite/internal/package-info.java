/** Says which faults a campaign or a hunt had to do without. */
@NullMarked
package io.minos.scenarios.suite.internal;

import org.jspecify.annotations.NullMarked;
