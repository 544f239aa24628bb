/** Which Minos this is: its version, and what the launcher passed to this JVM. */
@NullMarked
package io.minos.scenarios.installation;

import org.jspecify.annotations.NullMarked;
