package io.clusterboot;

import java.io.IOException;
import java.io.InputStream;
import java.lang.reflect.AnnotatedElement;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.net.URL;
import java.nio.charset.StandardCharsets;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;

import io.clusterboot.spring.FakeJobs;
import org.junit.jupiter.api.Disabled;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.platform.commons.annotation.Testable;
import org.junit.platform.commons.support.AnnotationSupport;
import org.junit.platform.commons.support.HierarchyTraversalMode;
import org.junit.platform.commons.support.ReflectionSupport;

import org.springframework.test.util.ReflectionTestUtils;
import org.springframework.util.ClassUtils;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Holds the rules of the tests in {@code com.example.contract} of a module. It reads the
 * names in class files, which include casts, inlined constants and strings.
 */
abstract class AbstractContractRulesTests {

	private static final Pattern NAME = Pattern.compile("(io/clusterboot|com/example)/[\\w/$]+"
			+ "|io\\.clusterboot\\.internal[\\w.$]*|org/springframework/test/util/ReflectionTestUtils");

	private static final List<Class<?>> CONTRACT = ReflectionSupport.findAllClassesInPackage("com.example.contract",
			(type) -> true, (name) -> true);

	@Test
	void testsAndTheirFixturesUseOnlyThePublicApi() throws IOException {
		assertThat(usesOfInternals(CONTRACT)).isEmpty();
	}

	@Test
	void aUseOfInternalsIsFoundInAFixture() throws IOException {
		record Indirect(FakeJobs fixture) {
		}
		assertThat(usesOfInternals(List.of(Indirect.class)))
			.anyMatch((use) -> use.startsWith(FakeJobs.class.getName() + " uses io.clusterboot.internal."));
	}

	@Test
	void eachTestIsNamedAsAContractAndIsNeitherLongNorDisabled() {
		assertThat(CONTRACT).filteredOn((type) -> !testsOf(type).isEmpty())
			.isNotEmpty()
			.allSatisfy((type) -> assertThat(type.getNestHost().getName()).endsWith("ContractTests"));
		List<AnnotatedElement> elements = new ArrayList<>(CONTRACT);
		CONTRACT.forEach((type) -> elements.addAll(testsOf(type)));
		assertThat(elements).filteredOn(AbstractContractRulesTests::isLeftOut).isEmpty();
	}

	private static List<Method> testsOf(Class<?> type) {
		return AnnotationSupport.findAnnotatedMethods(type, Testable.class, HierarchyTraversalMode.TOP_DOWN);
	}

	/** A condition or an assumption needs no rule, because a skipped test fails CI. */
	private static boolean isLeftOut(AnnotatedElement element) {
		return AnnotationSupport.isAnnotated(element, Disabled.class)
				|| AnnotationSupport.findRepeatableAnnotations(element, Tag.class)
					.stream()
					.anyMatch((tag) -> !List.of("slow", "patient").contains(tag.value()));
	}

	private static Set<String> usesOfInternals(List<Class<?>> tests) throws IOException {
		Set<String> uses = new TreeSet<>();
		Deque<String> pending = new ArrayDeque<>(tests.stream().map(Class::getName).toList());
		Set<String> reached = new HashSet<>(pending);
		while (!pending.isEmpty()) {
			String user = pending.remove();
			for (String name : namesIn(user)) {
				if (isInternal(name)) {
					uses.add(user + " uses " + name);
				}
				else if (isTestCode(name) && reached.add(name)) {
					pending.add(name);
				}
			}
		}
		return uses;
	}

	private static List<String> namesIn(String type) throws IOException {
		try (InputStream file = classFile(type).openStream()) {
			return NAME.matcher(new String(file.readAllBytes(), StandardCharsets.ISO_8859_1))
				.results()
				.map((name) -> name.group().replace('/', '.'))
				.toList();
		}
	}

	private static boolean isInternal(String name) {
		return name.startsWith("io.clusterboot.internal") || name.equals(ReflectionTestUtils.class.getName())
				|| (classFile(name) != null && !isTestCode(name)
						&& !Modifier.isPublic(ClassUtils.resolveClassName(name, null).getModifiers()));
	}

	private static boolean isTestCode(String name) {
		URL file = classFile(name);
		return file != null && file.getPath().matches(".*(/test-classes|-tests\\.jar!)/.*");
	}

	/** Returns null for the name of a package or a resource. */
	private static URL classFile(String name) {
		return AbstractContractRulesTests.class.getResource("/" + name.replace('.', '/') + ".class");
	}

}
