/** What the runner and the built-in stores share, and what a plug-in need not know. */
@NullMarked
package io.minos.scenarios.store.support;

import org.jspecify.annotations.NullMarked;
