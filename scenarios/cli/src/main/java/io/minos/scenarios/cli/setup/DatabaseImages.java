package io.minos.scenarios.cli.setup;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;

/** Knows how the usual images of SQL databases name their users and passwords. */
final class DatabaseImages {
    private DatabaseImages() {}

    /** Returns the lines of {@code cluster.compose} for a service with these variables; none for another store. */
    static List<String> clientLines(String store, JsonNode variables) {
        Function<List<String>, Optional<String>> word = names -> names.stream()
                .map(name -> variables.path(name).asText(""))
                .filter(value -> value.matches("[\\w-]+"))
                .findFirst();
        List<String> lines = new ArrayList<>();
        if (store.equals("postgres")) {
            lines.addAll(List.of(
                    "client: jdbc:postgresql://{host}:{port}/postgres",
                    "user: "
                            + word.apply(List.of("POSTGRES_USER", "PATRONI_SUPERUSER_USERNAME"))
                                    .orElse("postgres")));
        } else if (store.equals("mysql")) {
            String database =
                    word.apply(List.of("MARIADB_DATABASE", "MYSQL_DATABASE")).orElse("mysql");
            lines.addAll(List.of("client: jdbc:mariadb://{host}:{port}/" + database, "user: root"));
        } else {
            return lines;
        }
        Stream.of(
                        "PATRONI_SUPERUSER_PASSWORD",
                        "PGPASSWORD_SUPERUSER",
                        "POSTGRESQL_POSTGRES_PASSWORD",
                        "POSTGRES_PASSWORD",
                        "POSTGRESQL_PASSWORD",
                        "MARIADB_ROOT_PASSWORD",
                        "MYSQL_ROOT_PASSWORD")
                .filter(variables::has)
                .limit(1)
                .forEach(name -> lines.add("passwordVariable: " + name));
        return lines;
    }
}
