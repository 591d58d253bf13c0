package io.clusterboot.simulator.cli;

import java.util.LinkedHashMap;
import java.util.Map;

import io.clusterboot.simulator.run.Result;
import io.clusterboot.simulator.run.Violation;
import tools.jackson.databind.json.JsonMapper;

/**
 * Formats a result as one line of JSON. Tools depend on the names of the fields.
 */
final class ResultJson {

	private static final JsonMapper MAPPER = JsonMapper.builder().build();

	private ResultJson() {
	}

	static String of(Result result) {
		Map<String, Object> fields = new LinkedHashMap<>();
		fields.put("scenario", result.scenario());
		fields.put("nodes", result.nodes());
		fields.put("seed", result.seed());
		fields.put("passed", result.passed());
		fields.put("violations", result.violations().stream().map(Violation::toString).toList());
		fields.put("virtualSeconds", result.virtualSeconds());
		fields.put("wallSeconds", result.wallSeconds());
		fields.put("events", result.events());
		fields.put("detectionMillis", result.detectionMillis());
		fields.put("agreementMillis", result.agreementMillis());
		fields.put("incidents", result.incidents());
		fields.put("withoutLeaderMillis", result.withoutLeaderMillis());
		fields.put("outOfServiceMillis", result.outOfServiceMillis());
		fields.put("falsePositives", result.falsePositives());
		fields.put("bytesPerNodePerSecond", result.bytesPerNodePerSecond());
		fields.put("framesPerNodePerSecond", result.framesPerNodePerSecond());
		fields.put("maxQueueBytes", result.maxQueueBytes());
		fields.put("distinctSizesSeen", result.distinctSizesSeen());
		fields.put("hash", result.hash());
		return MAPPER.writeValueAsString(fields);
	}

}
