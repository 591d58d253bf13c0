package io.clusterboot.internal.stores.jdbc;

import java.sql.Connection;
import java.sql.DatabaseMetaData;
import java.sql.PreparedStatement;
import java.sql.SQLException;
import java.sql.Types;
import java.util.stream.Stream;

import io.clusterboot.internal.logging.Notices;
import org.h2.tools.SimpleResultSet;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;
import static org.mockito.ArgumentMatchers.anyString;
import static org.mockito.BDDMockito.given;
import static org.mockito.BDDMockito.then;
import static org.mockito.Mockito.mock;
import static org.mockito.Mockito.times;

/**
 * Tests for {@link ServerCheck} without a database.
 */
@Tag("slow")
class ServerCheckTests {

	private final Notices notices = new Notices();

	private final ServerCheck check = new ServerCheck(this.notices);

	private final PreparedStatement query = mock();

	@ParameterizedTest
	@CsvSource(delimiter = '|',
			textBlock = """
					PostgreSQL | 17.2               | version                         | PostgreSQL 17.2 on x86_64     | POSTGRESQL | ''
					PostgreSQL | 13.0.0             | version                         | CockroachDB CCL v24.3.1       | POSTGRESQL | unsupported
					PostgreSQL | 11.2               | version                         | PostgreSQL 11.2-YB-2.20.1.0   | POSTGRESQL | unsupported
					MySQL      | 5.7.44             | rpl_semi_sync_master_wait_point | AFTER_SYNC                    | MYSQL      | ''
					MySQL      | 8.0.11             | gtid_domain_id                  | 0                             | MARIADB    | ''
					MySQL      | 8.0.11             | tidb_current_ts                 | 0                             | MYSQL      | unsupported
					MariaDB    | 11.4.4-MariaDB     | rpl_semi_sync_master_wait_point | AFTER_SYNC                    | MARIADB    | wait-point
					""")
	void identifiesAServerByItsAnswer(String product, String announced, String name, String value,
			Confirmation expected, String warning) throws SQLException {
		given(this.query.executeQuery()).willReturn(row(name, value));
		assertThat(this.check.identify(session(product, announced))).isEqualTo(expected);
		assertThat(warnings()).isEqualTo(warning);
	}

	@Test
	void asksAgainOnlyIfAnotherVersionIsAnnounced() throws SQLException {
		given(this.query.executeQuery()).willReturn(row("gtid_domain_id", "0"), new SimpleResultSet());
		this.check.identify(session("MySQL", "8.0.11"));
		assertThat(this.check.identify(session("MySQL", "8.0.11"))).isEqualTo(Confirmation.MARIADB);
		then(this.query).should().executeQuery();
		assertThat(this.check.identify(session("MySQL", "8.4.3"))).isEqualTo(Confirmation.MYSQL);
	}

	@Test
	void assumesNothingWhileTheServerIsAway() throws SQLException {
		given(this.query.executeQuery()).willThrow(new SQLException("reset", "08S01"))
			.willReturn(row("gtid_domain_id", "0"));
		Session session = session("MySQL", "8.0.11");
		assertThatExceptionOfType(SQLException.class).isThrownBy(() -> this.check.identify(session));
		assertThat(this.check.identify(session)).isEqualTo(Confirmation.MARIADB);
	}

	@ParameterizedTest
	@CsvSource({ "8.4.3, MYSQL, 42000", "8.4.3, MYSQL, HY000", "8.4.3, MYSQL,", "11.4.4-MariaDB, MARIADB, 45000" })
	void warnsAndTrustsTheAnnouncedVersionIfTheQueryIsRefused(String announced, Confirmation expected, String state)
			throws SQLException {
		given(this.query.executeQuery()).willThrow(new SQLException("not allowed", state));
		assertThat(this.check.identify(session("MySQL", announced))).isEqualTo(expected);
		assertThat(warnings()).isEqualTo("unidentified");
	}

	@Test
	void correctsItsGuessAfterAPassingFailure() throws SQLException {
		given(this.query.executeQuery()).willThrow(new SQLException("no backend", "HY000"))
			.willReturn(row("gtid_domain_id", "0"));
		Session session = session("MySQL", "8.0.11");
		assertThat(this.check.identify(session)).isEqualTo(Confirmation.MYSQL);
		assertThat(this.check.identify(session)).isEqualTo(Confirmation.MARIADB);
	}

	@Test
	void repeatsARefusedQueryRarely() throws SQLException {
		given(this.query.executeQuery()).willThrow(new SQLException("not allowed", "42000"));
		Session session = session("MySQL", "8.0.11");
		for (int write = 0; write < 200; write++) {
			this.check.identify(session);
		}
		then(this.query).should(times(10)).executeQuery();
	}

	private String warnings() {
		return String.join(",",
				Stream.of("unsupported", "wait-point", "unidentified")
					.filter((id) -> this.notices.count("membership.witness-" + id) > 0)
					.toList());
	}

	private Session session(String product, String announced) throws SQLException {
		DatabaseMetaData database = mock();
		given(database.getDatabaseProductName()).willReturn(product);
		given(database.getDatabaseProductVersion()).willReturn(announced);
		Connection connection = mock();
		given(connection.getMetaData()).willReturn(database);
		given(connection.prepareStatement(anyString())).willReturn(this.query);
		return Session.of(connection, new Schema(null, true));
	}

	private static SimpleResultSet row(String name, String value) {
		SimpleResultSet rows = new SimpleResultSet();
		rows.addColumn("name", Types.VARCHAR, 0, 0);
		rows.addColumn("value", Types.VARCHAR, 0, 0);
		rows.addRow(name, value);
		return rows;
	}

}
