@NullMarked
package io.minos.node.runtime.internal;

import org.jspecify.annotations.NullMarked;
