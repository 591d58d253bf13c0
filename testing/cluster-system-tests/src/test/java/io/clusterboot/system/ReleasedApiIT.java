package io.clusterboot.system;

import java.io.IOException;
import java.lang.reflect.Executable;
import java.lang.reflect.Member;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import java.util.zip.ZipFile;

import japicmp.cmp.JApiCmpArchive;
import japicmp.cmp.JarArchiveComparator;
import japicmp.cmp.JarArchiveComparatorOptions;
import japicmp.config.Options;
import japicmp.filter.JavadocLikePackageFilter;
import japicmp.model.AccessModifier;
import japicmp.model.JApiClass;
import japicmp.output.OutputFilter;
import japicmp.output.stdout.StdoutOutputGenerator;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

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
			.toList();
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
		assertThat(broken).withFailMessage(
				() -> "A change with ! breaks compiled programs, and one with * their sources:\n" + describe(broken))
			.isEmpty();
	}

	/**
	 * Japicmp takes a new element of an annotation for an abstract method, even if it has
	 * a default.
	 */
	private static boolean onlyGainsDefaults(JApiClass type) {
		return type.getNewClass().orElseThrow().isAnnotation() && type.getCompatibilityChanges().isEmpty()
				&& type.getFields().stream().allMatch((field) -> field.isSourceCompatible())
				&& type.getMethods()
					.stream()
					.allMatch((method) -> method.isSourceCompatible() || (method.getOldMethod().isEmpty()
							&& method.getNewMethod().orElseThrow().getAttribute("AnnotationDefault") != null));
	}

	private static String describe(List<JApiClass> types) {
		Options options = Options.newDefault();
		options.setOutputOnlyModifications(true);
		new OutputFilter(options).filter(types);
		return new StdoutOutputGenerator(options, types).generate();
	}

	@ParameterizedTest
	@MethodSource("releasedArtifacts")
	void artifactBringsTheTypesThatItBrought(String artifact) throws IOException {
		assertThat(Build.PRESENT.artifacts()).as("artifacts of cluster-bom").contains(artifact);
		Set<String> lost = typesOf(Build.RELEASED, artifact);
		assertThat(lost).as("released types of %s", artifact).isNotEmpty();
		lost.removeAll(typesOf(Build.PRESENT, artifact));
		assertThat(lost).as("types that %s no longer brings", artifact).isEmpty();
	}

	/**
	 * The listing has each artifact of the first release, with the public types in its
	 * jar and their members.
	 */
	@Test
	void namesOfTheFirstReleaseRemain() throws Exception {
		List<URL> jars = new ArrayList<>();
		for (String jar : classPath(Build.PRESENT)) {
			jars.add(Path.of(jar).toUri().toURL());
		}
		Set<String> names = new HashSet<>();
		try (URLClassLoader loader = new URLClassLoader(jars.toArray(URL[]::new),
				ClassLoader.getPlatformClassLoader())) {
			for (String artifact : Build.PRESENT.artifacts()) {
				names.add(artifact);
				for (String name : typesOf(Build.PRESENT, artifact)) {
					names.add(artifact + " " + name);
					Class<?> type = Class.forName(name, false, loader);
					Stream
						.<Member[]>of(type.getFields(), type.getMethods(), type.getDeclaredConstructors(),
								type.getDeclaredMethods())
						.flatMap(Arrays::stream)
						.filter((member) -> (member.getModifiers() & (Modifier.PUBLIC | Modifier.PROTECTED)) != 0)
						.forEach((member) -> names.add(name + " " + signature(member)));
				}
			}
		}
		FirstRelease.assertNoneIsLost("api", names);
	}

	private static String signature(Member member) {
		if (member instanceof Executable executable) {
			return Stream.of(executable.getParameterTypes())
				.map(Class::getSimpleName)
				.collect(Collectors.joining(", ", ((member instanceof Method) ? member.getName() : "new") + "(", ")"));
		}
		return member.getName();
	}

	static List<String> releasedArtifacts() {
		return Build.RELEASED.artifacts();
	}

	private static Set<String> typesOf(Build build, String artifact) throws IOException {
		Set<String> types = new HashSet<>();
		for (Path jar : build.broughtBy(artifact)) {
			try (ZipFile zip = new ZipFile(jar.toFile())) {
				releasedTypes.stream()
					.map(JApiClass::getFullyQualifiedName)
					.filter((name) -> zip.getEntry(name.replace('.', '/') + ".class") != null)
					.forEach(types::add);
			}
		}
		return types;
	}

}
