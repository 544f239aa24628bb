@NullMarked
package io.minos.node.config.internal;

import org.jspecify.annotations.NullMarked;
