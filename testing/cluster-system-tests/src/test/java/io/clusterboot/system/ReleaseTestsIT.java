package io.clusterboot.system;

import java.io.File;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.platform.launcher.Launcher;

import org.springframework.util.function.ThrowingFunction;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Runs the release's compiled tests of the public API against this build, so that a
 * changed expectation cannot hide a break. See {@code docs/internals/releasing.md}.
 */
class ReleaseTestsIT {

	/** As many as run the slow tests of the auto-configuration, which mostly wait. */
	private static final int JVMS = 3;

	private static final int JVM_TIMEOUT_MINUTES = 20;

	private static final int MAX_UNLINKED_PERCENT = 5;

	private static final String CONTRACT = "cluster-spring-boot-autoconfigure/src/test/java/com/example/contract";

	private static List<ReleasedTestClass> classes;

	private static List<String> exceptions;

	@TempDir
	private static Path launcher;

	@BeforeAll
	static void prepare() throws IOException {
		classes = ReleasedTestClass.findAll();
		exceptions = Build.PRESENT.read(".ci/released-exceptions.txt")
			.lines()
			.filter((line) -> !line.isBlank() && !line.startsWith("#"))
			.toList();
		String file = TestLauncher.class.getName().replace('.', '/') + ".class";
		Files.createDirectories(launcher.resolve(file).getParent());
		Files.copy(Path.of("target/test-classes", file), launcher.resolve(file));
	}

	@Test
	void eachExceptionNamesOneChosenTestAndItsReason() {
		assertThat(exceptions).allSatisfy((line) -> {
			assertThat(line).matches("\\w+#\\w+ (corrected|restored|not promised): \\S.*");
			assertThat(
					classes.stream().filter((test) -> test.methods().anyMatch((method) -> names(line, test, method))))
				.as("the release's tests of the public API with this name")
				.hasSize(1);
		});
	}

	/**
	 * It compares the names of methods, because a test may have moved to the contract.
	 */
	@Test
	void noExceptionNamesAContractTest() throws IOException {
		try (Stream<Path> files = Files.walk(Build.PRESENT.file(CONTRACT))) {
			String contract = files.filter(Files::isRegularFile)
				.map(ThrowingFunction.<Path, String>of(Files::readString))
				.collect(Collectors.joining());
			assertThat(exceptions.stream()
				.filter((line) -> line.contains("ContractTests#")
						|| contract.contains(line.replaceFirst("\\w+#(\\w+).*", "void $1("))))
				.as("exceptions for contract tests")
				.isEmpty();
		}
	}

	@Test
	void testsOfThePublicApiPass() throws Exception {
		List<ReleasedTestClass> wanted = wanted();
		assertThat(wanted).as("classes that match released.tests").isNotEmpty();
		System.out.printf("Running %d of the release's %d test classes of the public API%n", wanted.size(),
				classes.size());
		Queue<String> results = new ConcurrentLinkedQueue<>();
		Queue<List<ReleasedTestClass>> shares = new ConcurrentLinkedQueue<>(shares(wanted));
		Concurrently.run(Collections.nCopies(JVMS, () -> {
			for (var share = shares.poll(); share != null; share = shares.poll()) {
				results.addAll(run(share));
			}
		}));
		for (ReleasedTestClass test : wanted) {
			String prefix = test.name() + "#";
			if (!starting(TestLauncher.FAILED + prefix, results).isEmpty()) {
				System.out.println("Running again, alone: " + test.name());
				results.removeIf((line) -> line.startsWith(prefix, line.indexOf(' ') + 1));
				results.addAll(run(List.of(test)));
			}
		}
		assertThat(starting(TestLauncher.FAILED, results)).as("tests of the release that this build breaks").isEmpty();
		assertThat(starting(TestLauncher.PASSED, results)).as("tests that have passed").isNotEmpty();
		assertThat(wanted.stream().flatMap((test) -> unlinked(test, results)))
			.as("tests that cannot run, because an internal type or member is gone")
			.hasSizeLessThanOrEqualTo(
					classes.stream().flatMap(ReleasedTestClass::methods).toList().size() * MAX_UNLINKED_PERCENT / 100);
	}

	private static Stream<String> unlinked(ReleasedTestClass test, Collection<String> results) {
		boolean wholeClass = !starting(TestLauncher.UNLINKED + test.name() + "#* ", results).isEmpty();
		return test.methods()
			.map((method) -> test.name() + "#" + method)
			.filter((name) -> wholeClass || !starting(TestLauncher.UNLINKED + name + " ", results).isEmpty());
	}

	private static List<ReleasedTestClass> wanted() {
		String wanted = System.getProperty("released.tests", "changed");
		return classes.stream().filter((test) -> switch (wanted) {
			case "all" -> true;
			// Directly after a release, nothing has changed.
			case "changed" -> test.hasChanged() || test.equals(classes.get(0));
			default -> test.type().getSimpleName().matches(wanted);
		}).toList();
	}

	/** Splits the large modules. The small ones come last, and fill the gaps. */
	private static List<List<ReleasedTestClass>> shares(List<ReleasedTestClass> tests) {
		List<List<ReleasedTestClass>> shares = new ArrayList<>();
		for (var module : tests.stream().collect(Collectors.groupingBy(ReleasedTestClass::module)).values()) {
			int count = (int) Math.ceil((double) JVMS * module.size() / tests.size());
			shares.addAll(
					module.stream().collect(Collectors.groupingBy((test) -> module.indexOf(test) % count)).values());
		}
		shares.sort(Comparator.comparingInt((share) -> -share.size()));
		return shares;
	}

	/** Runs classes of one module in a JVM, and returns a line for each test. */
	private static List<String> run(List<ReleasedTestClass> tests) throws Exception {
		String module = tests.get(0).module();
		Path directory = Files.createDirectories(Path.of("target/tests-of-release")).toAbsolutePath();
		Path log = Files.createTempFile(directory, module + "-", ".log");
		Path report = Path.of(log + ".results");
		List<String> command = new ArrayList<>(List.of(System.getProperty("java.home") + "/bin/java"));
		command.addAll(ManagementFactory.getRuntimeMXBean().getInputArguments());
		command
			.addAll(List.of("-ea", "-Djqwik.database=", "-Djunit.jupiter.execution.timeout.testable.method.default=5m",
					"-cp", classPath(module), TestLauncher.class.getName(), report.toString()));
		tests.forEach((test) -> command.add(test.name() + "#" + String.join("#", leftOut(test))));
		Process jvm = new ProcessBuilder(command).directory(Build.RELEASED.file(module).toFile())
			.redirectErrorStream(true)
			.redirectOutput(log.toFile())
			.start();
		try {
			assertThat(jvm.waitFor(JVM_TIMEOUT_MINUTES, TimeUnit.MINUTES)).as("the end of %s", log).isTrue();
		}
		finally {
			jvm.destroyForcibly();
		}
		assertThat(report).as("the results of %s", log).exists();
		List<String> results = Files.readAllLines(report);
		System.out.printf("%d of %d tests have passed: %s%n", starting(TestLauncher.PASSED, results).size(),
				results.size(), log);
		results.stream().filter((line) -> !line.startsWith(TestLauncher.PASSED)).forEach(System.out::println);
		return results;
	}

	private static String classPath(String module) throws Exception {
		Path junit = Path.of(Launcher.class.getProtectionDomain().getCodeSource().getLocation().toURI());
		return Stream.concat(Build.classPathOfReleasedTests(module), Stream.of(junit, launcher))
			.map(Path::toString)
			.collect(Collectors.joining(File.pathSeparator));
	}

	private static List<String> leftOut(ReleasedTestClass test) {
		return test.methods()
			.filter((method) -> exceptions.stream().anyMatch((line) -> names(line, test, method)))
			.toList();
	}

	private static boolean names(String exception, ReleasedTestClass test, String method) {
		return exception.startsWith(test.type().getSimpleName() + "#" + method + " ");
	}

	private static List<String> starting(String prefix, Collection<String> results) {
		return results.stream().filter((line) -> line.startsWith(prefix)).toList();
	}

}
