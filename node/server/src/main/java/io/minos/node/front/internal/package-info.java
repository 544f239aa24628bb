/** What the APIs of the client port share, and nothing else needs. */
@NullMarked
package io.minos.node.front.internal;

import org.jspecify.annotations.NullMarked;
