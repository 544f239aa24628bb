/** Keeps stores working that were written against earlier releases. */
@NullMarked
package io.minos.client.internal;

import org.jspecify.annotations.NullMarked;
