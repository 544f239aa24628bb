/** Lets the thread that has received something also do the work that follows from it, instead of waking another thread. */
@NullMarked
package io.minos.node.rounds;

import org.jspecify.annotations.NullMarked;
