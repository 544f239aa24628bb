/** The check of etcd's users, roles and tokens. */
@NullMarked
package io.minos.checker.internal.etcd.auth;

import org.jspecify.annotations.NullMarked;
