/** The check of etcd's whole KV API. */
@NullMarked
package io.minos.checker.internal.etcd.api;

import org.jspecify.annotations.NullMarked;
