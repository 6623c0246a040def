package io.matriarch.candidate.internal.sql;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.sql.SQLException;
import java.sql.SQLSyntaxErrorException;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;

/**
 * The table {@code matriarch_fence} in one schema. Its methods need a connection in auto-commit mode.
 *
 * <p>An election has a row with its highest token, which is named after its path. A second row, {@code owner of PATH}, holds a hash of the
 * chroot that has used the path first. Elections with other chroots get other names. The plain name must stay with the first, because
 * 0.3.0 uses it for every chroot.
 */
record FenceTable(FenceDialect dialect, String schema) {
    private static final String NAME = "matriarch_fence";

    /** The classes of SQLSTATE that say nothing about the table: connection, resources, shutdown, and MariaDB's killed connection. */
    private static final Set<String> UNAVAILABLE = Set.of("08", "53", "57", "70");

    /** Qualified, because a transaction may change its schema. */
    String name() {
        return schema.isEmpty() ? NAME : dialect.quote(schema) + "." + NAME;
    }

    /**
     * Creates the table unless it exists. Instances may call this at the same time.
     *
     * @throws SQLSyntaxErrorException with the DDL, if the database refuses to create the table or to let this user write it
     */
    void ensure(Statements sql) throws SQLException {
        try {
            probe(sql);
            return;
        } catch (SQLException e) {
            throwIfUnavailable(e);
        }
        SQLException refusal = null;
        try {
            sql.execute(ddl());
        } catch (SQLException e) {
            throwIfUnavailable(e);
            refusal = e; // another instance may have been faster
        }
        try {
            probe(sql);
        } catch (SQLException e) {
            throwIfUnavailable(e);
            if (refusal != null) {
                e.addSuppressed(refusal);
            }
            throw new SQLSyntaxErrorException(
                    "Cannot write the table " + NAME + " (" + e.getMessage() + ")"
                            + (refusal == null ? "" : " or create it (" + refusal.getMessage() + ")")
                            + ". Have an administrator run:\n" + ddl() + "GRANT SELECT, INSERT, UPDATE ON " + name()
                            + " TO " + dialect.user(sql) + ";\n",
                    e.getSQLState(),
                    e);
        }
    }

    private static void throwIfUnavailable(SQLException e) throws SQLException {
        String state = e.getSQLState();
        if (state == null || UNAVAILABLE.stream().anyMatch(state::startsWith)) {
            throw e;
        }
    }

    private void probe(Statements sql) throws SQLException {
        sql.execute("UPDATE " + name() + " SET token = token WHERE 1 = 0");
        sql.execute("INSERT INTO " + name() + " (election, token) SELECT '', 0 FROM (SELECT 1) AS nothing WHERE 1 = 0");
    }

    private String ddl() {
        try (InputStream ddl = FenceTable.class.getResourceAsStream("/io/matriarch/candidate/" + dialect.ddl())) {
            return new String(Objects.requireNonNull(ddl).readAllBytes(), StandardCharsets.UTF_8).replace(NAME, name());
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Returns the row of an election, or an empty result if another instance is recording the owner. */
    Optional<FenceKey.Row> findRow(Statements sql, String chroot, String path) throws SQLException {
        String claim = "owner of " + path;
        long own = FenceKey.hash(chroot);
        OptionalLong owner = read(sql, claim);
        if (owner.isEmpty()) {
            tryWrite(sql, dialect.insert(this), own, claim);
            owner = read(sql, claim);
        }
        if (owner.isEmpty()) {
            return Optional.empty();
        }
        String election = owner.getAsLong() == own ? path : path + " in chroot " + (chroot.isEmpty() ? "/" : chroot);
        return Optional.of(new FenceKey.Row(election, dialect.tableId(sql, this)));
    }

    OptionalLong read(Statements sql, String election) throws SQLException {
        return sql.number("SELECT token FROM " + name() + " WHERE election = ?", election);
    }

    /** Raises the token, unless another transaction has locked the row. */
    void tryAdvance(Statements sql, String election, long token, boolean isMissing) throws SQLException {
        tryWrite(sql, isMissing ? dialect.insert(this) : dialect.advance(this), token, election);
    }

    private void tryWrite(Statements sql, String statement, long token, String election) throws SQLException {
        try {
            sql.update(statement, token, election);
        } catch (SQLException e) {
            if (!dialect.isConflict(e)) {
                throw e;
            }
        }
    }
}
