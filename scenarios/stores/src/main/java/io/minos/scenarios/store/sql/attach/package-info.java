/** Chooses the store for the JDBC URLs of an existing database. */
@NullMarked
package io.minos.scenarios.store.sql.attach;

import org.jspecify.annotations.NullMarked;
