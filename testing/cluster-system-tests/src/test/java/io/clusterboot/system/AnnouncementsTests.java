package io.clusterboot.system;

import java.io.IOException;
import java.nio.file.Files;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

/**
 * Tests that {@link Announcements} notices each kind of fault.
 */
class AnnouncementsTests {

	@ParameterizedTest
	@CsvSource(delimiter = '|', textBlock = """
			received 1 0;received 1 0                         | is repeated or late
			received 1 1                                      | follows -1 without a gap
			received 1 0;received 1 2                         | follows 0 without a gap
			received 1 0;gap a;received 1 2;received 1 4      | follows 2 without a gap
			received 1 0;gap a;received 1 2;received 1 1      | is repeated or late
			received 1 0;gap a;received 1 2                   | gaps in
			gap b                                             | names no publisher
			failed java.lang.IllegalStateException            | IllegalStateException
			""")
	void reportsAFault(String ofSubscriber, String message) throws IOException {
		Announcements announcements = new Announcements("faulty", "news");
		Files.writeString(announcements.file(),
				"2 news ready\n1 news is a\n1 news next 0\n2 news " + ofSubscriber.replace(";", "\n2 news ") + "\n");
		assertThatExceptionOfType(AssertionError.class).isThrownBy(announcements::assertNoGap)
			.withMessageContaining(message);
	}

}
