package io.clusterboot;

import java.io.IOException;
import java.io.InputStream;
import java.lang.reflect.Modifier;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Stream;

import io.clusterboot.testsupport.Project;
import org.junit.jupiter.api.Test;

import org.springframework.asm.ClassReader;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests the classes of Spring that main code names as text, which no compiler checks. A
 * condition or an order with a wrong name would silently not apply.
 */
class SpringClassNameTests {

	private static final Pattern NAME = Pattern.compile("\"(org\\.springframework\\.[a-z0-9.]+[A-Z]\\w+)\"");

	/** Their libraries are not on the class path of this module. */
	private static final Set<String> UNCHECKED = Set.of(
			"org.springframework.boot.integration.autoconfigure.IntegrationAutoConfiguration",
			"org.springframework.boot.jackson2.autoconfigure.Jackson2AutoConfiguration",
			"org.springframework.cloud.gateway.config.GatewayAutoConfiguration",
			"org.springframework.cloud.gateway.filter.ratelimit.RateLimiter");

	@Test
	void eachNameIsThatOfAPublicClass() throws IOException {
		Set<String> names = namesInSources();
		names.removeAll(UNCHECKED);
		assertThat(names).isNotEmpty().allSatisfy((name) -> {
			try (InputStream file = getClass().getResourceAsStream("/" + name.replace('.', '/') + ".class")) {
				assertThat(file).as("the file of %s", name).isNotNull();
				assertThat(Modifier.isPublic(new ClassReader(file).getAccess())).as("%s is public", name).isTrue();
			}
		});
	}

	/** Leaves out the list of what is not public, which has a test of its own. */
	private static Set<String> namesInSources() throws IOException {
		Set<String> names = new TreeSet<>();
		for (Path module : Project.libraries()) {
			try (Stream<Path> files = Files.walk(module.resolve("src/main/java"))) {
				for (Path source : files.filter(Files::isRegularFile).toList()) {
					if (!source.endsWith("SpringInternal.java")) {
						NAME.matcher(Files.readString(source)).results().forEach((name) -> names.add(name.group(1)));
					}
				}
			}
		}
		return names;
	}

}
