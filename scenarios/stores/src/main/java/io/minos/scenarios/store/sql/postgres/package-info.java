/** Starts and operates a PostgreSQL primary with standbys. */
@NullMarked
package io.minos.scenarios.store.sql.postgres;

import org.jspecify.annotations.NullMarked;
