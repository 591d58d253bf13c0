package io.clusterboot.manual;

import java.io.IOException;
import java.lang.reflect.ParameterizedType;
import java.lang.reflect.RecordComponent;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;

import io.clusterboot.ClusterEvent;
import io.clusterboot.routing.RoutingStrategy;
import io.clusterboot.spring.autoconfigure.actuate.ClusterDescriptor;
import io.clusterboot.testsupport.Project;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests that the tables about membership in the manual match the code.
 */
class MembershipPagesTests {

	private static final Path DOCS = Project.ROOT.resolve("docs");

	/** {@code PublicApiTests} keeps this file equal to the public types. */
	private static final Path PUBLIC_API = Project.module("cluster-spring-boot-autoconfigure")
		.resolve("public-api.txt");

	private static final Pattern CODE = Pattern.compile("`([^`]+)`");

	private static final Pattern TYPE = Pattern.compile("(?:class|interface|record|enum) ([\\w.]+)");

	private static final Pattern METHOD = Pattern.compile(" (\\w+)\\(");

	private static final Pattern EVENT = Pattern.compile("record (\\w+Event)\\b");

	@Test
	void eachEventIsListed() throws IOException {
		assertThat(rows("reference/membership.md", "Events").keySet())
			.containsExactlyInAnyOrderElementsOf(matches(EVENT, Files.readString(PUBLIC_API)));
	}

	@Test
	void eachEventOfTheClusterIsListedWithItsComponents() throws IOException {
		Map<String, List<String>> rows = rows("reference/membership.md", "Events");
		assertThat(implementations(ClusterEvent.class)).isNotEmpty().allSatisfy((event) -> {
			assertThat(rows).containsKey(event.getSimpleName());
			assertThat(matches(CODE, rows.get(event.getSimpleName()).get(2))).as(event.getSimpleName())
				.isEqualTo(components(event).filter((name) -> !name.equals("state")).toList());
		});
	}

	private static Stream<Class<?>> implementations(Class<?> type) {
		return type.isSealed() ? Stream.of(type.getPermittedSubclasses()).flatMap(MembershipPagesTests::implementations)
				: Stream.of(type);
	}

	private static Stream<String> components(Class<?> type) {
		return Stream.of(type.getRecordComponents()).map(RecordComponent::getName);
	}

	@Test
	void eachFieldOfTheEndpointIsExplained() throws IOException {
		Map<String, List<String>> rows = rows("reference/endpoint.md", "Fields");
		List<String> paths = new ArrayList<>();
		assertIsExplained(ClusterDescriptor.class, "", List.of(), rows, paths);
		assertThat(paths).as("fields of the endpoint").containsAll(rows.keySet());
	}

	/** A field has a row of its own, or the row of its parent names it. */
	private static void assertIsExplained(Class<?> type, String prefix, List<String> namedByParent,
			Map<String, List<String>> rows, List<String> paths) {
		for (RecordComponent field : type.getRecordComponents()) {
			String path = prefix + field.getName();
			paths.add(path);
			assertThat(rows.containsKey(path) || namedByParent.contains(field.getName())).as("%s is explained", path)
				.isTrue();
			boolean list = field.getType() == List.class;
			Class<?> content = list
					? (Class<?>) ((ParameterizedType) field.getGenericType()).getActualTypeArguments()[0]
					: field.getType();
			if (content.isRecord()) {
				List<String> named = rows.containsKey(path) ? matches(CODE, rows.get(path).get(1)) : List.of();
				assertIsExplained(content, path + (list ? "[]." : "."), named, rows, paths);
			}
		}
	}

	@Test
	void ourNamesOnThePageForAkkaExist() throws IOException {
		Set<String> known = new HashSet<>(PropertyMetadata.read().keySet());
		known.addAll(publicTypesAndMethods());
		known.addAll(rows("reference/routers.md", "Properties").keySet());
		Stream.of(RoutingStrategy.values())
			.forEach((value) -> known.add("strategy: " + value.name().toLowerCase(Locale.ROOT).replace('_', '-')));
		known.addAll(List.of("EventListener", "clusterboot.routers.<name>", "locality: remote"));
		Stream<String> names = Files.readAllLines(DOCS.resolve("guides/coming-from-akka.md"))
			.stream()
			.filter((line) -> line.startsWith("|"))
			.map(MembershipPagesTests::cells)
			.flatMap((cells) -> matches(CODE, cells.get(cells.size() - 1)).stream())
			.map((name) -> name.replaceAll("^@|\\(.*", ""));
		assertThat(names).isNotEmpty().filteredOn((name) -> !known.contains(name)).isEmpty();
	}

	private static List<String> publicTypesAndMethods() throws IOException {
		List<String> names = new ArrayList<>();
		StringBuilder listings = new StringBuilder(Files.readString(PUBLIC_API));
		for (Path feature : Project.features()) {
			listings.append('\n').append(Files.readString(feature.resolve("public-api.txt")));
		}
		for (String declaration : listings.toString().strip().split("\n\n", -1)) {
			String type = matches(TYPE, declaration).get(0);
			names.add(type);
			matches(METHOD, declaration).forEach((method) -> names.add(type + "." + method));
		}
		return names;
	}

	/** Returns the rows of a section that begin with code, by that code. */
	private static Map<String, List<String>> rows(String page, String heading) throws IOException {
		Map<String, List<String>> rows = new LinkedHashMap<>();
		Files.readAllLines(DOCS.resolve(page))
			.stream()
			.dropWhile((line) -> !line.matches("#+ " + heading))
			.skip(1)
			.takeWhile((line) -> !line.startsWith("#"))
			.filter((line) -> line.startsWith("| `"))
			.forEach((line) -> rows.put(matches(CODE, line).get(0), cells(line)));
		return rows;
	}

	private static List<String> cells(String row) {
		return List.of(row.substring(1, row.length() - 1).split("\\|", -1));
	}

	private static List<String> matches(Pattern pattern, String text) {
		return pattern.matcher(text).results().map((match) -> match.group(1)).toList();
	}

}
