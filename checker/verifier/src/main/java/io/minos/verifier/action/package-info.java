/** What a request does to the store, and what its response claims about the store. */
@NullMarked
package io.minos.verifier.action;

import org.jspecify.annotations.NullMarked;
