package io.clusterboot.spring;

import java.io.IOException;
import java.lang.reflect.Executable;
import java.lang.reflect.Field;
import java.lang.reflect.Member;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.lang.reflect.Type;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import io.clusterboot.ClusterException;
import org.junit.jupiter.api.Test;

import org.springframework.core.io.Resource;
import org.springframework.core.io.support.PathMatchingResourcePatternResolver;
import org.springframework.util.ClassUtils;
import org.springframework.util.function.ThrowingFunction;
import org.springframework.util.function.ThrowingSupplier;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Compares the public API with the listing in {@code public-api.txt} of a module, so that
 * it does not change by accident.
 */
public abstract class AbstractPublicApiTests {

	private static final Path LISTING = Path.of("public-api.txt");

	private static final Path ACTUAL = Path.of("target", "public-api.txt");

	/** Methods that every record or enum has. */
	private static final Set<String> IMPLIED = Set.of("equals", "hashCode", "toString", "values", "valueOf");

	private final List<Class<?>> types;

	/** Tests the classes of the module in which the test runs. */
	protected AbstractPublicApiTests() {
		this("file:target/classes/");
	}

	/** Tests the classes at a location, without those of tests. */
	protected AbstractPublicApiTests(String location) {
		Resource[] files = ThrowingSupplier
			.of(() -> new PathMatchingResourcePatternResolver().getResources(location + "io/clusterboot/**/*.class"))
			.get();
		this.types = Arrays.stream(files)
			.map(ThrowingFunction.of((file) -> file.getURL().getPath()))
			.filter((path) -> !path.matches(".*(/test-classes/|-tests\\.jar!|/io/clusterboot/internal/).*"))
			.map((path) -> path.substring(path.lastIndexOf("io/clusterboot/"), path.lastIndexOf('.')))
			.<Class<?>>map((path) -> ClassUtils.resolveClassName(path.replace('/', '.'), null))
			.filter(AbstractPublicApiTests::isVisible)
			.sorted(Comparator.comparing(Class::getName))
			.toList();
	}

	@Test
	void publicApiMatchesTheListing() throws IOException {
		String actual = this.types.stream().map(AbstractPublicApiTests::describe).collect(Collectors.joining("\n"));
		Files.createDirectories(ACTUAL.getParent());
		Files.writeString(ACTUAL, actual);
		assertThat(actual)
			.as("The public API has changed. If that is intended, update the listing and commit it:%n%n    cp %s %s%n",
					ACTUAL.toAbsolutePath(), LISTING.toAbsolutePath())
			.isEqualTo(Files.readString(LISTING));
	}

	@Test
	void noSignatureNamesAnInternalType() {
		assertThat(this.types)
			.allSatisfy((type) -> assertThat(signatures(type)).noneMatch(AbstractPublicApiTests::isInternal));
	}

	private static Stream<String> signatures(Class<?> type) {
		return Stream.concat(supertypes(type).map(Type::getTypeName), members(type).map(Object::toString));
	}

	private static boolean isInternal(String signature) {
		return signature.contains("io.clusterboot.internal.");
	}

	@Test
	void exceptionsExtendClusterException() {
		assertThat(this.types).isNotEmpty()
			.filteredOn(Throwable.class::isAssignableFrom)
			.allMatch(ClusterException.class::isAssignableFrom);
	}

	private static boolean isVisible(Class<?> type) {
		Class<?> outer = type.getDeclaringClass();
		return isVisible(type.getModifiers()) && !type.isSynthetic() && (outer == null || isVisible(outer));
	}

	private static boolean isVisible(int modifiers) {
		return Modifier.isPublic(modifiers) || Modifier.isProtected(modifiers);
	}

	private static String describe(Class<?> type) {
		String supertypes = supertypes(type).map((supertype) -> shorten(supertype.getTypeName()))
			.filter((supertype) -> !supertype.matches("Object|Record|Enum<.*"))
			.collect(Collectors.joining(", "));
		String members = members(type).map((member) -> "\t" + signature(type, member) + "\n")
			.sorted()
			.collect(Collectors.joining());
		return shorten(type.toGenericString()) + (supertypes.isEmpty() ? "" : " : " + supertypes) + "\n" + members;
	}

	private static Stream<Type> supertypes(Class<?> type) {
		return Stream.concat(Stream.ofNullable(type.getGenericSuperclass()),
				Arrays.stream(type.getGenericInterfaces()));
	}

	private static Stream<Member> members(Class<?> type) {
		return Stream.<Member[]>of(type.getDeclaredFields(), type.getDeclaredConstructors(), type.getDeclaredMethods())
			.flatMap(Arrays::stream)
			.filter((member) -> isVisible(member.getModifiers()) && !member.isSynthetic())
			.filter((member) -> !(member instanceof Method && IMPLIED.contains(member.getName())));
	}

	private static String signature(Class<?> type, Member member) {
		String signature = (member instanceof Field field) ? field.toGenericString()
				: ((Executable) member).toGenericString();
		return shorten(signature.replace(" " + type.getTypeName() + ".", " "));
	}

	private static String shorten(String signature) {
		return signature.replaceAll("\\b([a-z]\\w*\\.)+", "").replace('$', '.');
	}

}
