package io.clusterboot.internal.transport.grpc;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.TimeUnit;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Runs {@link DirectWriteStress} with the optimizing compiler, which other tests lack. It
 * reorders what threads do not synchronize. CI runs this on Java 17 and 25.
 */
@Tag("long")
class DirectWriteStressTests {

	@Test
	void messagesOfManyThreadsArriveWholeAndInOrder(@TempDir Path directory) throws Exception {
		Path log = directory.resolve("stress.log");
		Process process = new ProcessBuilder(Path.of(System.getProperty("java.home"), "bin", "java").toString(),
				// threads wait for the compiler, which they would otherwise starve
				"-XX:-TieredCompilation", "-Xbatch", "-XX:CompileCommand=quiet",
				// so that the list of compiled methods has them
				"-XX:CompileCommand=dontinline,*SharedSocket.tryWrite",
				"-XX:CompileCommand=dontinline,*SharedSocket.flush", "-Dlogback.configurationFile=quiet-logback.xml",
				"-cp", System.getProperty("java.class.path"), DirectWriteStress.class.getName())
			.redirectErrorStream(true)
			.redirectOutput(log.toFile())
			.start();
		try {
			boolean ended = process.waitFor(2 * NamedNode.TIMEOUT.toSeconds(), TimeUnit.SECONDS);
			String output = Files.readString(log);
			System.out.print(output);
			assertThat(ended).as("ended in time").isTrue();
			assertThat(process.exitValue()).as(output).isZero();
			assertThat(output).doesNotContain("Exception", "LEAK");
		}
		finally {
			process.destroyForcibly();
		}
	}

}
