package io.clusterboot.internal.splits;

import io.clusterboot.internal.splits.Outsider.Origin;
import io.clusterboot.internal.splits.Reply.Answer;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests for {@link JoinRule}. {@link Cases} explains the cells.
 */
class JoinRuleTests {

	@ParameterizedTest(name = "{arguments}")
	@CsvSource(delimiter = '|', useHeadersInDisplayName = true, textBlock = """
			origin  | answer    | facts                   | this node | waits
			# an answer
			NEW     | STARTING  | LISTED                  |           | true
			NEW     | MEMBER    | LISTED                  |           | true
			# an accepted connection, unless the process seems frozen
			NEW     | SLOW      | LISTED                  |           | true
			NEW     | SLOW      | LISTED IN_LEASE         |           | false
			NEW     | SLOW      | ROW RENEWED             | rows      | true
			NEW     | SLOW      | ROW                     | rows      | false
			NEW     | MUTE      | LISTED                  |           | true
			NEW     | MUTE      | ROW                     | rows      | false
			# a row, unless it may be the last one before a crash
			NEW     | NONE      | ROW RENEWED AFTER_LEASE | rows      | true
			NEW     | SILENT    | ROW RENEWED AFTER_LEASE | rows      | true
			NEW     | SILENT    | ROW RENEWED             | rows      | false
			NEW     | SILENT    | ROW AFTER_LEASE         | rows      | false
			# waiting does not help
			NEW     | REFUSES   | ROW RENEWED AFTER_LEASE | rows      | false
			NEW     | FOREIGN   | ROW RENEWED AFTER_LEASE | rows      | false
			NEW     | DISTRUSTS | ROW RENEWED AFTER_LEASE | rows      | false
			EXCUSED | SLOW      | LISTED                  |           | false
			""")
	void isWorthWaitingFor(Origin origin, Answer answer, String facts, String view, boolean expected) {
		assertThat(JoinRule.isWorthWaitingFor(Cases.node(origin, 1, null, answer, facts), Cases.view(view)))
			.isEqualTo(expected);
	}

}
