/** The check of etcd's whole KV API. */
@NullMarked
package io.minos.checker.rule.etcd.api;

import org.jspecify.annotations.NullMarked;
