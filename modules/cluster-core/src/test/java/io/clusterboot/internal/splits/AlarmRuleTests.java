package io.clusterboot.internal.splits;

import io.clusterboot.internal.splits.Outsider.Origin;
import io.clusterboot.internal.splits.Reply.Answer;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests for {@link AlarmRule}. {@link Cases} explains the cells.
 */
class AlarmRuleTests {

	@ParameterizedTest(name = "{arguments}")
	@CsvSource(delimiter = '|', useHeadersInDisplayName = true, textBlock = """
			origin   | since | signs | answer    | facts            | this node  | split
			# a node that proves to run, and cannot be met
			NEW      | 10    | 11 1  | SILENT    | ROW              | rows       | true
			NEW      | 9     | 11 1  | SILENT    | ROW              | rows       | false
			NEW      | 10    | 1     | SILENT    | ROW              | rows       | false
			NEW      | 10    | 9 1   | FOREIGN   | LISTED           |            | true
			NEW      | 10    | 9 1   | DISTRUSTS | LISTED           |            | true
			# a lost member needs no proof if it can give none
			LOST     | 10    |       | SILENT    | LISTED           |            | true
			LOST     | 9     |       | SILENT    | LISTED           |            | false
			LOST     | 10    |       | NONE      | VOTER            |            | true
			LOST     | 10    |       | NONE      | VOTER            | calls      | false
			LOST     | 15    | 25    | SILENT    | ROW              |            | true
			# a crash is more likely
			LOST     | 10    |       | MUTE      | LISTED           |            | false
			LOST     | 10    |       | MUTE      | LISTED           | LEADERLESS | true
			LOST     | 20    | 25    | SILENT    | ROW              | rows       | false
			LOST     | 30    | 35    | SILENT    | ROW              |            | false
			LOST     | 200   |       | REFUSES   | LISTED           |            | false
			LOST     | 10    |       | REFUSES   | LISTED           | LEADERLESS | true
			LOST     | 10    |       | REFUSES   | VOTER            |            | true
			LOST     | 10    |       | REFUSES   | VOTER lighthouse |            | false
			LOST     | 10    |       | MUTE      | VOTER lighthouse |            | false
			# a mute member on this machine is frozen, unless it proves to run or this side has no leader
			LOST     | 10    |       | MUTE      | VOTER loopback   |            | false
			LOST     | 200   |       | MUTE      | VOTER loopback   |            | false
			LOST     | 10    |       | MUTE      | VOTER loopback   | LEADERLESS | true
			LOST     | 10    |       | SILENT    | VOTER loopback   |            | true
			LOST     | 10    |       | GIVES_UP  | VOTER loopback   |            | true
			LOST     | 120   |       | SLOW      | VOTER loopback   |            | false
			RETURNED | 120   | 99 1  | SLOW      | VOTER loopback   |            | true
			LOST     | 120   | 99 1  | MUTE      | ROW loopback     | rows       | true
			# a member is slow for as long as a start takes
			LOST     | 119   |       | SLOW      | VOTER            |            | false
			LOST     | 120   |       | SLOW      | VOTER            |            | true
			NEW      | 119   | 99 1  | MEMBER    | ROW              | rows       | false
			NEW      | 120   | 99 1  | MEMBER    | ROW              | rows       | true
			NEW      | 119   |       | REFUSES   | VOTER            |            | false
			NEW      | 120   |       | REFUSES   | VOTER            |            | true
			NEW      | 900   | 0     | MEMBER    | VOTER ENDED      |            | false
			# no node is expected there
			LOST     | 200   |       | NONE      |                  |            | false
			EXCUSED  | 200   |       | SILENT    | VOTER            |            | false
			EXCUSED  | 200   |       | SLOW      | VOTER            |            | false
			NEW      | 200   |       | SILENT    | LISTED           |            | false
			# an accepted connection is no answer
			LOST     | 10    |       | MUTE      | VOTER            | calls      | true
			LOST     | 9     |       | MUTE      | VOTER            |            | false
			LOST     | 30    | 21 1  | MUTE      | ROW              | rows       | false
			RETURNED | 30    | 30 9  | MUTE      | VOTER            |            | false
			NEW      | 30    |       | MUTE      | VOTER            |            | false
			NEW      | 30    | 21 1  | MUTE      | ROW SPLIT        | rows       | true
			LOST     | 30    |       | SLOW      | VOTER SPLIT      |            | true
			NEW      | 30    | 21 1  | SLOW      | ROW SPLIT        | rows       | true
			LOST     | 30    |       | GIVES_UP  | LISTED SPLIT     |            | true
			LOST     | 30    |       | GIVES_UP  | LISTED           |            | false
			LOST     | 30    |       | NONE      | VOTER SPLIT      | calls      | true
			LOST     | 30    | 0     | MEMBER    | VOTER SPLIT      |            | false
			LOST     | 30    |       | REFUSES   | LISTED SPLIT     |            | false
			# a lost member has time to merge from its first answer on
			RETURNED | 9     | 9 0   | FOREIGN   | VOTER            |            | false
			RETURNED | 10    | 10 0  | FOREIGN   | VOTER            |            | true
			""")
	void isSplit(Origin origin, int since, String signs, Answer answer, String facts, String view, boolean expected) {
		assertThat(AlarmRule.isSplit(Cases.node(origin, since, signs, answer, facts), Cases.view(view)))
			.isEqualTo(expected);
	}

}
