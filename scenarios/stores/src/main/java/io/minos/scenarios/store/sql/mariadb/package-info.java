/** Starts MariaDB, as a single server or as a Galera cluster. */
@NullMarked
package io.minos.scenarios.store.sql.mariadb;

import org.jspecify.annotations.NullMarked;
