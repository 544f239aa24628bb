/** The checks that acknowledged writes survive, and that replicas and backups agree. */
@NullMarked
package io.minos.checker.rule.durability;

import org.jspecify.annotations.NullMarked;
