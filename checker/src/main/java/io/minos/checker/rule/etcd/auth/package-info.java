/** The check of etcd's users, roles and tokens. */
@NullMarked
package io.minos.checker.rule.etcd.auth;

import org.jspecify.annotations.NullMarked;
