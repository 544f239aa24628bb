@NullMarked
package io.minos.node.discovery;

import org.jspecify.annotations.NullMarked;
