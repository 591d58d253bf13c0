package io.clusterboot.spring.autoconfigure.cache;

import com.example.contract.Members;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.cache.CacheManager;
import org.springframework.cache.annotation.EnableCaching;
import org.springframework.cache.concurrent.ConcurrentMapCacheManager;
import org.springframework.context.annotation.Bean;

import static org.assertj.core.api.Assertions.assertThat;

/** Tests for the properties below {@code clusterboot.cache.assume}. */
@ExtendWith(OutputCaptureExtension.class)
class CacheAssumptionTests {

	@Test
	void anEntryThatNamesNoListedCacheCausesAWarning(CapturedOutput output) {
		try (Members members = new Members()) {
			members.start(Caching.class, "clusterboot.cache.names=price*",
					"clusterboot.cache.assume.same-keys=true,prices,*");
		}
		assertThat(output.getAll().lines()).filteredOn((line) -> line.contains("names no listed cache"))
			.singleElement()
			.asString()
			.contains("'true'");
	}

	@EnableCaching
	static class Caching {

		@Bean
		CacheManager cacheManager() {
			return new ConcurrentMapCacheManager("prices");
		}

	}

}
