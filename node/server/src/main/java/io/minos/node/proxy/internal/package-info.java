@NullMarked
package io.minos.node.proxy.internal;

import org.jspecify.annotations.NullMarked;
