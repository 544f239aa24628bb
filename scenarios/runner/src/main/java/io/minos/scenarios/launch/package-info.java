/** Plans and performs runs, series, campaigns and hunts, for the command line, JUnit and Java programs. */
@NullMarked
package io.minos.scenarios.launch;

import org.jspecify.annotations.NullMarked;
