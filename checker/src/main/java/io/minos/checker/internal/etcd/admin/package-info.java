/** The checks of etcd's membership, alarms and hashes. */
@NullMarked
package io.minos.checker.internal.etcd.admin;

import org.jspecify.annotations.NullMarked;
