package io.clusterboot.spring.autoconfigure;

import java.lang.reflect.Constructor;
import java.util.stream.Stream;

import org.springframework.aot.generate.DefaultGenerationContext;
import org.springframework.aot.generate.InMemoryGeneratedFiles;
import org.springframework.javapoet.ClassName;

/**
 * Creates the context of ahead-of-time processing on each version of Spring.
 */
public final class GenerationContexts {

	private GenerationContexts() {
	}

	/** The type of the first argument has another name since Spring Framework 7.1. */
	public static DefaultGenerationContext create() throws ReflectiveOperationException {
		Constructor<?> constructor = Stream.of(DefaultGenerationContext.class.getConstructors())
			.filter((candidate) -> candidate.getParameterCount() == 2)
			.findFirst()
			.orElseThrow();
		Object names = constructor.getParameterTypes()[0].getConstructor(ClassName.class)
			.newInstance(ClassName.get("com.example", "Application"));
		return (DefaultGenerationContext) constructor.newInstance(names, new InMemoryGeneratedFiles());
	}

}
