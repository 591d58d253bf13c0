package io.clusterboot.system;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import java.util.zip.ZipFile;

import io.clusterboot.system.UpgradeSteps.Kind;
import japicmp.cmp.JApiCmpArchive;
import japicmp.cmp.JarArchiveComparator;
import japicmp.cmp.JarArchiveComparatorOptions;
import japicmp.config.Options;
import japicmp.filter.JavadocLikePackageFilter;
import japicmp.model.AccessModifier;
import japicmp.model.JApiBehavior;
import japicmp.model.JApiClass;
import japicmp.model.JApiCompatibility;
import japicmp.model.JApiCompatibilityChange;
import japicmp.model.JApiField;
import japicmp.model.JApiMethod;
import japicmp.output.OutputFilter;
import japicmp.output.stdout.StdoutOutputGenerator;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Compares the public types with those of the release. The jars of each build count as
 * one, so a type may move to another jar that its artifact brings.
 */
class ReleasedApiIT {

	private static List<JApiClass> releasedTypes;

	@BeforeAll
	static void compare() {
		JarArchiveComparatorOptions options = new JarArchiveComparatorOptions();
		options.setAccessModifier(AccessModifier.PROTECTED);
		options.getFilters().getExcludes().add(new JavadocLikePackageFilter("io.clusterboot.internal", false));
		options.setClassPathMode(JarArchiveComparatorOptions.ClassPathMode.TWO_SEPARATE_CLASSPATHS);
		options.setOldClassPath(classPath(Build.RELEASED));
		options.setNewClassPath(classPath(Build.PRESENT));
		releasedTypes = new JarArchiveComparator(options).compare(archives(Build.RELEASED), archives(Build.PRESENT))
			.stream()
			.filter((type) -> type.getAccessModifier()
				.getOldModifier()
				.filter((access) -> access.getLevel() >= AccessModifier.PROTECTED.getLevel())
				.isPresent())
			.collect(Collectors.toCollection(ArrayList::new));
		// the types in an interface are public, even if no program can see the interface
		Set<String> visible = releasedTypes.stream().map(JApiClass::getFullyQualifiedName).collect(Collectors.toSet());
		releasedTypes.removeIf((type) -> !visible.contains(type.getFullyQualifiedName().replaceFirst("\\$.*", "")));
		// the comparison also has the package-private members, which no program can use
		new OutputFilter(Options.newDefault()).filter(releasedTypes);
		assertThat(releasedTypes).extracting(JApiClass::getFullyQualifiedName)
			.contains("io.clusterboot.Cluster", "io.clusterboot.spring.test.TestCluster");
	}

	private static List<String> classPath(Build build) {
		return Stream.concat(build.jars().stream(), build.libraries().stream()).map(Path::toString).toList();
	}

	private static List<JApiCmpArchive> archives(Build build) {
		return build.jars().stream().map((jar) -> new JApiCmpArchive(jar.toFile(), build.name())).toList();
	}

	@Test
	void typesAreBinaryAndSourceCompatible() {
		List<JApiClass> broken = releasedTypes.stream()
			.filter((type) -> !type.isBinaryCompatible() || !(type.isSourceCompatible() || onlyGainsDefaults(type)))
			.collect(Collectors.toList());
		List<String> changes = broken.stream().flatMap(ReleasedApiIT::changes).toList();
		System.out
			.println("A change with ! breaks compiled programs, and one with * their sources:\n" + describe(broken));
		UpgradeSteps.read().assertListsExactly(Kind.API, changes);
	}

	/** Returns the members that break a type, or the type if it is the cause itself. */
	private static Stream<String> changes(JApiClass type) {
		String name = type.getFullyQualifiedName();
		List<String> members = Stream
			.of(type.getConstructors()
				.stream()
				.filter(ReleasedApiIT::breaks)
				.map((member) -> "new" + parameters(member)),
					type.getMethods()
						.stream()
						.filter((member) -> breaks(member) && !isNewDefault(member))
						.map((member) -> member.getName() + parameters(member)),
					type.getFields().stream().filter(ReleasedApiIT::breaks).map(JApiField::getName))
			.flatMap((names) -> names)
			.toList();
		boolean itself = members.isEmpty() || breaks(type.getSuperclass())
				|| type.getInterfaces()
					.stream()
					.flatMap((parent) -> parent.getCompatibilityChanges().stream())
					.anyMatch(ReleasedApiIT::breaks)
				|| type.getCompatibilityChanges().stream().anyMatch(ReleasedApiIT::breaks);
		return itself ? Stream.of(name) : members.stream().map((member) -> name + "#" + member);
	}

	private static boolean breaks(JApiCompatibility element) {
		return !element.isBinaryCompatible() || !element.isSourceCompatible();
	}

	private static boolean breaks(JApiCompatibilityChange change) {
		return !change.isBinaryCompatible() || !change.isSourceCompatible();
	}

	private static String parameters(JApiBehavior member) {
		return member.getParameters()
			.stream()
			.map((parameter) -> parameter.getType().replaceFirst(".*[.$]", ""))
			.collect(Collectors.joining(", ", "(", ")"));
	}

	private static boolean onlyGainsDefaults(JApiClass type) {
		return type.getNewClass().orElseThrow().isAnnotation() && type.getCompatibilityChanges().isEmpty()
				&& type.getFields().stream().allMatch((field) -> field.isSourceCompatible())
				&& type.getMethods().stream().allMatch((method) -> method.isSourceCompatible() || isNewDefault(method));
	}

	/**
	 * Japicmp takes a new element of an annotation for an abstract method, even if it has
	 * a default.
	 */
	private static boolean isNewDefault(JApiMethod method) {
		return method.getOldMethod().isEmpty()
				&& method.getNewMethod().orElseThrow().getAttribute("AnnotationDefault") != null;
	}

	private static String describe(List<JApiClass> types) {
		Options options = Options.newDefault();
		options.setOutputOnlyModifications(true);
		new OutputFilter(options).filter(types);
		return new StdoutOutputGenerator(options, types).generate();
	}

	@Test
	void artifactsBringTheTypesThatTheyBrought() throws IOException {
		List<String> changes = new ArrayList<>();
		for (String artifact : Build.RELEASED.artifacts()) {
			if (Build.PRESENT.artifacts().contains(artifact)) {
				Set<String> lost = typesOf(Build.RELEASED, artifact);
				assertThat(lost).as("released types of %s", artifact).isNotEmpty();
				lost.removeAll(typesOf(Build.PRESENT, artifact));
				lost.forEach((type) -> changes.add(artifact + " " + type));
			}
			else {
				changes.add(artifact);
			}
		}
		UpgradeSteps.read().assertListsExactly(Kind.ARTIFACT, changes);
	}

	/** Returns the released types that an artifact brings, except for removed ones. */
	private static Set<String> typesOf(Build build, String artifact) throws IOException {
		Set<String> types = new HashSet<>();
		for (Path jar : build.broughtBy(artifact)) {
			try (ZipFile zip = new ZipFile(jar.toFile())) {
				releasedTypes.stream()
					.filter((type) -> type.getNewClass().isPresent())
					.map(JApiClass::getFullyQualifiedName)
					.filter((name) -> zip.getEntry(name.replace('.', '/') + ".class") != null)
					.forEach(types::add);
			}
		}
		return types;
	}

}
