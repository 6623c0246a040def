package io.matriarch.candidate.internal.sql;

import java.sql.Connection;
import java.sql.DatabaseMetaData;
import java.sql.SQLException;
import java.sql.SQLFeatureNotSupportedException;
import java.util.List;
import java.util.OptionalLong;

/**
 * The statements of a fence in one kind of database.
 *
 * <p>Neither database shows an ordinary user who holds a row lock. Each fenced transaction therefore carries a <em>marker</em>, which
 * tells a successor which connections to end. The marker is the only thing that precedes the application's statements, so setting it must
 * read no table, take no snapshot, and allow a {@code SET TRANSACTION} to follow.
 */
sealed interface FenceDialect permits PostgresqlDialect, MariadbDialect {
    /** Sends no statement. */
    static FenceDialect of(Connection connection) throws SQLException {
        DatabaseMetaData database = connection.getMetaData();
        String product = database.getDatabaseProductName();
        if (product.equals("PostgreSQL")) {
            return new PostgresqlDialect();
        } else if (product.equals("MariaDB")
                || database.getDatabaseProductVersion().contains("MariaDB")) {
            return new MariadbDialect();
        }
        throw new SQLFeatureNotSupportedException(
                "Cannot fence a transaction in " + product + ": only PostgreSQL and MariaDB are supported.");
    }

    /** The name of the resource with the table's DDL. */
    String ddl();

    /** Returns the schema in which the connection finds the table, or would create it. Empty if there is none. */
    String schema(Statements sql) throws SQLException;

    String quote(String identifier);

    /** Returns the connection's user as GRANT expects it. */
    String user(Statements sql) throws SQLException;

    int tableId(Statements sql, FenceTable table) throws SQLException;

    /** Creates a row unless it exists. Parameters: the token, the election. */
    String insert(FenceTable table);

    /** Raises a token unless its row is locked, and does not wait. Parameters: the token, the election. */
    String advance(FenceTable table);

    /** Whether a statement failed only because another transaction uses the row. */
    boolean isConflict(SQLException e);

    /** Whether a statement failed because the application's transaction can only roll back. */
    boolean isDoomed(SQLException e);

    void mark(Statements sql, FenceKey key) throws SQLException;

    /**
     * Makes a successor wait for the end of the transaction, or end it. Returns the row's latest token if it is at least {@code token}.
     * Empty if there is no row, or if the transaction cannot read that version of it.
     */
    OptionalLong lockForCommit(Statements sql, FenceKey key, long token, FencedTransaction.Kind kind)
            throws SQLException;

    /** Removes what outlives the transaction. */
    void unmark(Statements sql, FenceKey key) throws SQLException;

    /** Returns the connections with a fenced transaction for the key. */
    List<Long> holders(Statements sql, FenceKey key) throws SQLException;

    void terminate(Statements sql, long holder) throws SQLException;

    /** What a database user needs to end the connections of another. */
    String privilegeToTerminate();
}
