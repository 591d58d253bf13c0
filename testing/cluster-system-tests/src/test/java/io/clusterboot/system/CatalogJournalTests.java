package io.clusterboot.system;

import java.io.IOException;
import java.nio.file.Files;
import java.time.Instant;
import java.util.stream.Stream;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import static org.assertj.core.api.Assertions.assertThatExceptionOfType;
import static org.assertj.core.api.Assertions.assertThatNoException;

/**
 * Tests the rule of {@link CatalogJournal}. In each case, the member {@code a} evicts
 * version 1 of the only article at second 10. A read is its second and the version.
 */
class CatalogJournalTests {

	@ParameterizedTest
	@CsvSource(delimiter = '|', textBlock = """
			within the bound | 9 0;11 0;20 1
			at the bound     | 9 0;13 0;14 1
			""")
	void acceptsAStaleRead(String when, String reads) throws IOException {
		assertThatNoException().as(when).isThrownBy(journal(reads)::assertNoViolation);
	}

	@ParameterizedTest
	@CsvSource(delimiter = '|', textBlock = """
			after the bound   | 9 0;14 0
			after a newer one | 11 1;14 0
			""")
	void reportsAStaleRead(String when, String reads) throws IOException {
		assertThatExceptionOfType(AssertionError.class).as(when)
			.isThrownBy(journal(reads)::assertNoViolation)
			.withMessageContaining("reads version 0 of article 0");
	}

	private static CatalogJournal journal(String reads) throws IOException {
		CatalogJournal journal = new CatalogJournal("example");
		Stream<String> lines = Stream.of(reads.split(";", -1))
			.map((read) -> read.split(" ", -1))
			.map((read) -> "2 %s read 0 %s".formatted(Instant.ofEpochSecond(Long.parseLong(read[0])), read[1]));
		Files.write(journal.file(),
				Stream.concat(Stream.of("1 " + Instant.ofEpochSecond(10) + " evicted a 0 1"), lines).toList());
		return journal;
	}

}
