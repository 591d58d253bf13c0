package io.clusterboot.system;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

import com.tngtech.archunit.ArchConfiguration;
import com.tngtech.archunit.core.domain.JavaAnnotation;
import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.core.domain.JavaMethod;
import com.tngtech.archunit.core.domain.JavaModifier;
import com.tngtech.archunit.core.importer.ClassFileImporter;
import io.clusterboot.testsupport.Project;

/**
 * A compiled test class of the release, which knows whether this build has the same test.
 */
record ReleasedTestClass(JavaClass type) {

	private static final Path RELEASE = Build.RELEASED.file("");

	private static final List<Path> PRESENT_SOURCES = Project.modules()
		.stream()
		.map((module) -> module.resolve("src/test/java"))
		.filter(Files::exists)
		.flatMap(ReleasedTestClass::filesIn)
		.toList();

	private static final String TEST = "(org\\.junit|net\\.jqwik)\\..*(Test|TestFactory|TestTemplate|Property|Example)";

	/** A test with such a tag still runs in the fixed set. */
	private static final String TAG = "import .*\\.Tag;|\\s*@[\\w.]*Tag\\(\"(slow|patient)\"\\)";

	/** Returns the classes that test the public API. */
	static List<ReleasedTestClass> findAll() {
		List<Path> directories = Stream.concat(Build.RELEASED.artifacts().stream(), Stream.of("clusterctl"))
			.map((module) -> module + "/target/test-classes")
			.map((path) -> Project.resolve(RELEASE, path))
			.toList();
		ArchConfiguration.get().setResolveMissingDependenciesFromClassPath(false);
		return new ClassFileImporter().importPaths(directories)
			.stream()
			.filter((type) -> type.isTopLevelClass() && type.getName().endsWith("Tests"))
			.filter((type) -> !type.getName().startsWith("io.clusterboot.internal."))
			.filter((type) -> !type.getModifiers().contains(JavaModifier.ABSTRACT))
			.map(ReleasedTestClass::new)
			.filter((test) -> !test.inspectsProject() && test.methods().findAny().isPresent())
			.sorted(Comparator.comparing(ReleasedTestClass::name))
			.toList();
	}

	String name() {
		return this.type.getName();
	}

	/** Returns the name of a test as {@link UpgradeSteps} has it. */
	String nameOf(String method) {
		return this.type.getSimpleName() + "#" + method;
	}

	String module() {
		return file(this.type).getName(0).toString();
	}

	/** Returns the names of its test methods, except for the long ones. */
	Stream<String> methods() {
		return withNested(this.type).filter((nested) -> !isLong(nested.getAnnotations()))
			.flatMap((nested) -> nested.getAllMethods().stream())
			.filter((method) -> hasAnnotation(method.getAnnotations(), TEST) && !isLong(method.getAnnotations()))
			.map(JavaMethod::getName);
	}

	private static boolean isLong(Set<? extends JavaAnnotation<?>> annotations) {
		return annotations.stream().anyMatch((annotation) -> {
			Object value = annotation.get("value").orElse("");
			return (value instanceof JavaAnnotation<?>[] repeated) ? isLong(Set.of(repeated))
					: annotation.getRawType().getSimpleName().equals("Tag") && value.equals("long");
		});
	}

	/** Returns whether it checks the structure, the sources or the manual. */
	private boolean inspectsProject() {
		return sources().map(Build.RELEASED::read)
			.anyMatch((source) -> source.contains("com.tngtech.archunit") || source.contains("Path.of(\"..")
					|| source.contains(Project.class.getName()));
	}

	/** Returns whether this build lacks the class or a superclass, or differs in one. */
	boolean hasChanged() {
		return sources().anyMatch((source) -> inThisBuild(source)
			.noneMatch((present) -> withoutTags(Build.RELEASED.read(source)).equals(withoutTags(present))));
	}

	/** Returns whether this build has a test method, in the class or a superclass. */
	boolean isInThisBuild(String method) {
		return sources().flatMap(ReleasedTestClass::inThisBuild)
			.anyMatch((source) -> source.contains(" " + method + "("));
	}

	/** Returns the text of a source of the release, wherever it now stands. */
	private static Stream<String> inThisBuild(String source) {
		return PRESENT_SOURCES.stream()
			.filter((file) -> file.endsWith(Path.of(source).getFileName()))
			.map((file) -> Build.PRESENT.read(Project.ROOT.relativize(file).toString()));
	}

	private static Stream<Path> filesIn(Path directory) {
		try (Stream<Path> files = Files.walk(directory)) {
			return files.toList().stream();
		}
		catch (IOException ex) {
			throw new UncheckedIOException(ex);
		}
	}

	private Stream<String> sources() {
		return this.type.getClassHierarchy()
			.stream()
			.filter(ReleasedTestClass::isTestCode)
			.map((level) -> file(level).getName(0) + "/src/test/java/" + level.getName().replace('.', '/') + ".java");
	}

	private static List<String> withoutTags(String source) {
		return source.lines().filter((line) -> !line.matches(TAG)).toList();
	}

	private static Stream<JavaClass> withNested(JavaClass type) {
		return type.getPackage()
			.getClasses()
			.stream()
			.filter((other) -> (other.getName() + "$").startsWith(type.getName() + "$"));
	}

	private static boolean hasAnnotation(Set<? extends JavaAnnotation<?>> annotations, String pattern) {
		return annotations.stream().anyMatch((annotation) -> annotation.getRawType().getName().matches(pattern));
	}

	private static boolean isTestCode(JavaClass type) {
		return type.getSource().isPresent();
	}

	/** Returns a path such as {@code cluster-core/target/test-classes/...}. */
	private static Path file(JavaClass type) {
		Path file = RELEASE.relativize(Path.of(type.getSource().orElseThrow().getUri()));
		return file.getName(1).endsWith("target") ? file : file.subpath(1, file.getNameCount());
	}

}
