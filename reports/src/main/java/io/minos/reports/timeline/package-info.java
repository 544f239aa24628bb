/**
 * Encodes a history and the nodes' logs for {@code timeline.html}, in bounded memory. The scripts that decode and draw
 * them are resources of this package; {@code table.js} reads what {@link io.minos.reports.timeline.BlockTable} writes.
 */
@NullMarked
package io.minos.reports.timeline;

import org.jspecify.annotations.NullMarked;
