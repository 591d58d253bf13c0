package org.springframework.data.example;

import org.springframework.cache.concurrent.ConcurrentMapCacheManager;
import org.springframework.scheduling.annotation.Scheduled;

/**
 * Stands for the cache manager of Redis, and for a task of Spring. The replica report
 * knows both by their package.
 */
public class SharedCaches extends ConcurrentMapCacheManager {

	public SharedCaches() {
		super("shared");
	}

	@Scheduled(cron = "0 0 2 29 2 *")
	void cleanUp() {
	}

}
