package io.clusterboot.benchmarks.start;

import java.util.Map;
import java.util.TreeMap;
import java.util.function.ToLongFunction;

import tools.jackson.databind.JsonNode;

/**
 * One start of the application.
 *
 * @param variant the variant
 * @param startMillis the time from the start of the JVM until the application was ready
 * @param cpuMillis the processor time of all threads until then
 * @param mainCpuMillis the processor time of the main thread until then
 * @param beans the number of bean definitions, including those of lazy beans
 * @param heapKib the used heap after garbage collections
 * @param classesAndCodeKib the memory for classes and compiled code
 * @param classes the number of classes
 * @param threads the number of threads
 */
record ApplicationStart(Variant variant, long startMillis, long cpuMillis, long mainCpuMillis, long beans, long heapKib,
		long classesAndCodeKib, long classes, long threads) {

	/** The measures by name. */
	static final Map<String, ToLongFunction<ApplicationStart>> MEASURES = new TreeMap<>(
			Map.of("startMillis", ApplicationStart::startMillis, "cpuMillis", ApplicationStart::cpuMillis,
					"mainCpuMillis", ApplicationStart::mainCpuMillis, "beans", ApplicationStart::beans, "heapKib",
					ApplicationStart::heapKib, "classesAndCodeKib", ApplicationStart::classesAndCodeKib, "classes",
					ApplicationStart::classes, "threads", ApplicationStart::threads));

	/**
	 * Reads the reports of an application.
	 * @param variant the variant
	 * @param start the report when the application was ready
	 * @param memoryUsage the later report of its memory
	 * @return the start
	 */
	static ApplicationStart of(Variant variant, JsonNode start, JsonNode memoryUsage) {
		return new ApplicationStart(variant, start.required("startMillis").longValue(),
				start.required("cpuMillis").longValue(), start.required("mainCpuMillis").longValue(),
				start.required("beans").longValue(), memoryUsage.required("heapKib").longValue(),
				memoryUsage.required("classesAndCodeKib").longValue(), memoryUsage.required("classes").longValue(),
				memoryUsage.required("threads").longValue());
	}

}
