package com.example.shop;

import java.util.List;

import io.micrometer.core.instrument.Meter;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.Tag;
import org.jspecify.annotations.Nullable;

import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.RestController;

/** Lists the meters of Cluster Boot with their types, which Actuator does not show. */
@RestController
class MeterController {

	private final MeterRegistry registry;

	MeterController(MeterRegistry registry) {
		this.registry = registry;
	}

	@GetMapping("/meters")
	List<Description> meters() {
		return this.registry.getMeters()
			.stream()
			.map(Meter::getId)
			.filter((id) -> id.getName().startsWith("clusterboot."))
			.map((id) -> new Description(id.getName(), id.getType(), id.getBaseUnit(),
					id.getTags().stream().map(Tag::getKey).toList()))
			.toList();
	}

	record Description(String name, Meter.Type type, @Nullable String unit, List<String> tags) {
	}

}
