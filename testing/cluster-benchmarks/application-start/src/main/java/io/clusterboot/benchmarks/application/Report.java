package io.clusterboot.benchmarks.application;

import java.lang.management.ManagementFactory;
import java.lang.management.MemoryPoolMXBean;
import java.lang.management.MemoryType;
import java.util.concurrent.TimeUnit;

import com.sun.management.OperatingSystemMXBean;

/**
 * Reports measurements of this process as JSON, without additional libraries.
 */
final class Report {

	/**
	 * Two collections also remove objects with finalizers, cleaners or weak references.
	 */
	private static final int COLLECTIONS = 2;

	private Report() {
	}

	/**
	 * Reports the elapsed time since the start of the JVM, the processor time of all
	 * threads, and that of the current thread, which other processes affect least.
	 * @param beans the number of bean definitions
	 * @return the JSON
	 */
	static String ofStart(int beans) {
		long started = ManagementFactory.getRuntimeMXBean().getStartTime();
		long millis = System.currentTimeMillis() - started;
		long cpuMillis = TimeUnit.NANOSECONDS.toMillis(system().getProcessCpuTime());
		long mainMillis = TimeUnit.NANOSECONDS.toMillis(ManagementFactory.getThreadMXBean().getCurrentThreadCpuTime());
		return "{\"startMillis\":%d,\"cpuMillis\":%d,\"mainCpuMillis\":%d,\"beans\":%d}".formatted(millis, cpuMillis,
				mainMillis, beans);
	}

	/**
	 * Reports the memory usage after garbage collections.
	 * @return the JSON
	 */
	static String ofMemoryUsage() {
		for (int i = 0; i < COLLECTIONS; i++) {
			ManagementFactory.getMemoryMXBean().gc();
		}
		long heap = ManagementFactory.getMemoryMXBean().getHeapMemoryUsage().getUsed();
		long nonHeap = ManagementFactory.getMemoryPoolMXBeans()
			.stream()
			.filter((pool) -> pool.getType() == MemoryType.NON_HEAP)
			.map(MemoryPoolMXBean::getUsage)
			.mapToLong((usage) -> usage.getUsed())
			.sum();
		int classes = ManagementFactory.getClassLoadingMXBean().getLoadedClassCount();
		int threads = ManagementFactory.getThreadMXBean().getThreadCount();
		return "{\"heapKib\":%d,\"classesAndCodeKib\":%d,\"classes\":%d,\"threads\":%d}".formatted(heap / 1024,
				nonHeap / 1024, classes, threads);
	}

	private static OperatingSystemMXBean system() {
		return ManagementFactory.getPlatformMXBean(OperatingSystemMXBean.class);
	}

}
