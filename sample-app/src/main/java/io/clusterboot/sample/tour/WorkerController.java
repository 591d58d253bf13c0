package io.clusterboot.sample.tour;

import java.util.Map;
import java.util.concurrent.ConcurrentSkipListMap;

import io.clusterboot.entities.EntityIds;

import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Profile;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.RestController;

/** Lists the workers of the cluster, and tells the page which run on this member. */
@Profile("tour")
@RestController
class WorkerController {

	final Map<String, Long> rounds = new ConcurrentSkipListMap<>();

	@Bean
	EntityIds workerIds() {
		return EntityIds.range(6);
	}

	@GetMapping("/tour/workers")
	Map<String, Long> workers() {
		return this.rounds;
	}

}
