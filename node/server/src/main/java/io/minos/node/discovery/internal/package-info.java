@NullMarked
package io.minos.node.discovery.internal;

import org.jspecify.annotations.NullMarked;
