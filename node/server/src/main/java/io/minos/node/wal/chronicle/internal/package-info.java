@NullMarked
package io.minos.node.wal.chronicle.internal;

import org.jspecify.annotations.NullMarked;
