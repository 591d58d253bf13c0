package io.clusterboot.benchmarks.local;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import static org.assertj.core.api.Assertions.assertThat;

/** Tests for {@link ThreadTimes}. */
class ThreadTimesTests {

	@Test
	void addsUpThreadsOfOneKindAndCountsANewOneFromItsStart(@TempDir Path process) throws IOException {
		write(process, 1, "GC Thread#0", 1000);
		write(process, 2, "GC Thread#1", 500);
		ThreadTimes before = ThreadTimes.of(List.of(process));
		write(process, 1, "GC Thread#0", 1200);
		write(process, 2, "GC Thread#1", 530);
		write(process, 3, "worker-7", 40);
		assertThat(ThreadTimes.of(List.of(process)).since(before)).isEqualTo(Map.of("GC Thread", 230L, "worker-", 40L));
	}

	@Test
	void tellsTheThreadsOfTheJvmFromThoseOfTheApplication(@TempDir Path process) throws IOException {
		List<String> names = List.of("C2 CompilerThre", "G1 Service", "VM Periodic Tas", "GC Thread#0", "java",
				"grpc-timer-0");
		for (int id = 0; id < names.size(); id++) {
			write(process, id, names.get(id), 1);
		}
		assertThat(ThreadTimes.of(List.of(process)).since(new ThreadTimes(Map.of())).keySet())
			.filteredOn((name) -> !ThreadTimes.belongsToJvm(name))
			.containsExactly("grpc-timer-", "java");
	}

	private static void write(Path process, int id, String name, long nanos) throws IOException {
		Path task = Files.createDirectories(process.resolve("task").resolve("" + id));
		Files.writeString(task.resolve("comm"), name + "\n");
		Files.writeString(task.resolve("schedstat"), nanos + " 77 3\n");
	}

}
