/**
 * History mutation testing: changes one field or one element of a true history so that it becomes impossible, and demands an
 * INVALID that names the changed operation. The rules that say what is impossible share no code with the checks.
 */
@NullMarked
package io.minos.scenarios.bench.mutation;

import org.jspecify.annotations.NullMarked;
