/** The commands that read many runs: the gate, the comparison and the server of reports. */
@NullMarked
package io.minos.scenarios.cli.results;

import org.jspecify.annotations.NullMarked;
