/**
 * Declares the keys of Minos's YAML files. Each key is declared once, and its reader, its writer, its spelling hints,
 * its row in the reference and its JSON Schema follow from that declaration.
 *
 * <pre>{@code
 * static final Section<RetryPolicy> RETRY = new Section<>("retry", RetryForm::read);
 * private static final Key<Integer> ATTEMPTS = RETRY.key("attempts", Types.integer(1, 100),
 *         "A client sends a request at most this many times.").orElse(3).from(RetryPolicy::attempts);
 *
 * private static RetryPolicy read(Mapping retry) {
 *     return new RetryPolicy(retry.get(ATTEMPTS));
 * }
 *
 * RetryPolicy policy = RETRY.read(FileValue.top(file, YamlTree.read(file, yaml, failure), complaints));
 * String text = YamlOutput.lines(RETRY.write(policy, false));
 * }</pre>
 *
 * <p>A {@link Section} is itself a {@link ValueType}, so sections nest. {@link Types} has all other types.
 * {@link FormatSchema} and {@link FormatTables} generate the schema and the reference.
 */
@NullMarked
package io.minos.format;

import org.jspecify.annotations.NullMarked;
