/** Shows on a throwaway process that a mechanism of faults has its whole effect on this machine. */
@NullMarked
package io.minos.nemesis.canary;

import org.jspecify.annotations.NullMarked;
