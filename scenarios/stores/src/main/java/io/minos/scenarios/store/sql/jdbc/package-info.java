/** Runs the workloads on any database that has a JDBC driver. */
@NullMarked
package io.minos.scenarios.store.sql.jdbc;

import org.jspecify.annotations.NullMarked;
