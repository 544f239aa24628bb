@NullMarked
package io.minos.node.proxy;

import org.jspecify.annotations.NullMarked;
