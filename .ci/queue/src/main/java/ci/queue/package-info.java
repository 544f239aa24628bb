/**
 * Runs the test classes of all modules from one queue. Maven would test a module only after those that it depends on.
 * Each JVM serves one module, because the modules' class paths conflict. This package is on all of them, so it
 * stands outside {@code io.minos}, where the tests of the architecture would find it.
 */
@NullMarked
package ci.queue;

import org.jspecify.annotations.NullMarked;
