package io.clusterboot.internal.logging;

import java.sql.SQLException;

import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests for {@link Printable}.
 */
class PrintableTests {

	@Test
	void aClauseHasNoFinalFullStop() {
		assertThat(Printable.clause(new SQLException("Refused. Check the port.\n")))
			.isEqualTo("java.sql.SQLException: Refused. Check the port");
		assertThat(Printable.clause("cut off...")).isEqualTo("cut off...");
	}

}
