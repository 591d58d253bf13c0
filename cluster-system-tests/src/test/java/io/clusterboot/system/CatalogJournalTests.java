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
 * version 1 of the only article at second 10. A read is its second, the members of the
 * reader and the version.
 */
class CatalogJournalTests {

	@ParameterizedTest
	@CsvSource(delimiter = '|', textBlock = """
			within the bound                | 9 a,b 0;13 a,b 0;20 a,b 1
			while the member is removed     | 9 a,b 0;11 b 0;30 b 0
			shortly after its return        | 9 b 0;20 b 0;23 a,b 0;24 a,b 1
			""")
	void acceptsAStaleRead(String when, String reads) throws IOException {
		assertThatNoException().as(when).isThrownBy(journal(reads)::assertNoViolation);
	}

	@ParameterizedTest
	@CsvSource(delimiter = '|', textBlock = """
			after the bound                 | 9 a,b 0;14 a,b 0
			after a newer one               | 11 a,b 1;14 a,b 0
			in no group                     | 9 a,b 0;11 - 0;14 - 0
			of an eviction before a removal | 11 a,b 0;12 b 0;14 b 0
			long after the return           | 9 b 0;20 b 0;24 a,b 0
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
			.map((read) -> "2 %s read %s 0 %s".formatted(Instant.ofEpochSecond(Long.parseLong(read[0])),
					read[1].replace("-", ""), read[2]));
		Files.write(journal.file(),
				Stream.concat(Stream.of("1 " + Instant.ofEpochSecond(10) + " evicted a 0 1"), lines).toList());
		return journal;
	}

}
