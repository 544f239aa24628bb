/** The scenarios that come with Minos. */
@NullMarked
package io.minos.scenarios.scenario.catalogue;

import org.jspecify.annotations.NullMarked;
