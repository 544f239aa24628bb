package io.minos.scenarios.store.sql.jdbc;

import io.minos.checker.history.Kv;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Savepoint;
import java.sql.Types;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.random.RandomGenerator;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Reads and changes rows within a connection's transaction. A row has its key twice, as the primary key {@code k} and
 * as the secondary key {@code sk}. Its value is the text {@code v} or the number {@code n}.
 */
record SqlRows(
        Connection connection, Dialect dialect, ClientSettings settings, List<String> tables, RandomGenerator random) {
    static final String INSERT = "INSERT INTO {table} (k, sk, v, n, w) VALUES (:key, :key, :text, :number, 1)";

    private static final Pattern PARAMETER = Pattern.compile("(?<!:):(key|text|old|number|max)\\b");

    /** The values of a statement's parameters, which are never a part of its text. */
    record Parameters(
            String key,
            @Nullable String text,
            @Nullable Long number,
            @Nullable String old,
            long max) {
        Parameters(String key, @Nullable String text, @Nullable Long number) {
            this(key, text, number, null, 0);
        }
    }

    /** Returns the key's value, or null if it has none. */
    @Nullable
    String read(String key) throws SQLException {
        List<Kv> found = select("SELECT k, v, n FROM {table} WHERE {column} = :key", new Parameters(key, null, null));
        // Two rows for one key are a violation, and together they are a value that nobody has written.
        return found.isEmpty() ? null : found.stream().map(Kv::value).collect(Collectors.joining(" "));
    }

    /** Reads all tables in one statement. */
    List<Kv> list(String prefix) throws SQLException {
        return selectFromAll(
                "{column} LIKE :key ESCAPE '!'", new Parameters(prefix.replaceAll("[!%_]", "!$0") + "%", null, null));
    }

    /** Returns the rows that meet a condition, in the order of their keys. */
    List<Kv> selectFromAll(String condition, Parameters values) throws SQLException {
        return select(
                tables.stream()
                        .map(table -> "SELECT k, v, n FROM " + table + " WHERE " + condition)
                        .collect(Collectors.joining(" UNION ALL ")),
                values);
    }

    /** @param text null leaves a row without a value */
    void write(String key, @Nullable String text) throws SQLException {
        upsert("v = :text", new Parameters(key, text, null));
    }

    void append(String key, String element) throws SQLException {
        upsert("v = " + dialect.append(), new Parameters(key, element, null));
    }

    void writeNumber(String key, long number) throws SQLException {
        upsert("n = :number", new Parameters(key, null, number));
    }

    void add(String key, long delta) throws SQLException {
        upsert("n = {table}.n + :number", new Parameters(key, null, delta));
    }

    /** @param expected null if the key must be missing */
    boolean compareAndSet(String key, @Nullable String expected, String text) throws SQLException {
        var values = new Parameters(key, text, null, expected, 0);
        return expected == null
                ? read(key) == null && change(INSERT, values)
                : change("UPDATE {table} SET v = :text WHERE {column} = :key AND v = :old", values);
    }

    boolean delete(String key) throws SQLException {
        return change("DELETE FROM {table} WHERE {column} = :key", new Parameters(key, null, null));
    }

    /** Every write changes the count {@code w}, since a database may skip an update that changes nothing. */
    private void upsert(String assignment, Parameters values) throws SQLException {
        String assignments = assignment + ", w = {table}.w + 1";
        String update = "UPDATE {table} SET " + assignments + " WHERE {column} = :key";
        String way = any(settings.upserts());
        boolean written = switch (way) {
            case ClientSettings.UPDATE_INSERT -> change(update, values) || change(INSERT, values);
            case ClientSettings.INSERT_UPDATE -> insertIfMissing(values) || change(update, values);
            default ->
                change(dialect.upserts().get(way).replace("{insert}", INSERT).replace("{set}", assignments), values);
        };
        if (!written) {
            throw new SQLException("the upsert " + way + " changed no row", "40000");
        }
    }

    private boolean insertIfMissing(Parameters values) throws SQLException {
        Savepoint before = connection.setSavepoint();
        try {
            return change(INSERT, values);
        } catch (SQLException e) {
            if (!dialect.classify(e).name().equals("constraint-violation")) {
                throw e;
            }
            connection.rollback(before);
            return false;
        }
    }

    /** Returns whether the statement has changed a row. */
    boolean change(String template, Parameters values) throws SQLException {
        try (PreparedStatement statement = prepare(template, values)) {
            return statement.executeUpdate() > 0;
        }
    }

    private List<Kv> select(String template, Parameters values) throws SQLException {
        try (PreparedStatement statement = prepare(template, values);
                ResultSet rows = statement.executeQuery()) {
            List<Kv> found = new ArrayList<>();
            while (rows.next()) {
                String key = rows.getString(1);
                Stream.of(rows.getString(2), rows.getString(3))
                        .filter(Objects::nonNull)
                        .forEach(value -> found.add(new Kv(key, value)));
            }
            found.sort(Comparator.comparing(Kv::key));
            return found;
        }
    }

    private PreparedStatement prepare(String template, Parameters values) throws SQLException {
        String sql = template.replace(
                        "{table}", tables.get(Math.floorMod(values.key().hashCode(), tables.size())))
                .replace("{column}", any(settings.lookups()));
        PreparedStatement statement =
                connection.prepareStatement(PARAMETER.matcher(sql).replaceAll("?"));
        Matcher parameter = PARAMETER.matcher(sql);
        for (int index = 1; parameter.find(); index++) {
            switch (parameter.group(1)) {
                case "key" -> statement.setString(index, values.key());
                case "text" -> statement.setString(index, values.text());
                case "old" -> statement.setString(index, values.old());
                case "max" -> statement.setLong(index, values.max());
                default -> statement.setObject(index, values.number(), Types.BIGINT);
            }
        }
        return statement;
    }

    /** Pauses as an application does between statements. Without that, few transactions would overlap. */
    void think() throws InterruptedException {
        Thread.sleep(random.nextInt(settings.thinkMillis() + 1));
    }

    private String any(List<String> choices) {
        return choices.get(random.nextInt(choices.size()));
    }
}
