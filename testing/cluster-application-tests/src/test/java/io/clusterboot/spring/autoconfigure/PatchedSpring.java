package io.clusterboot.spring.autoconfigure;

import java.io.File;
import java.io.IOException;
import java.io.InputStream;
import java.lang.reflect.Method;
import java.net.MalformedURLException;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;

import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.jupiter.api.extension.InvocationInterceptor;
import org.junit.jupiter.api.extension.ReflectiveInvocationContext;
import org.junit.platform.commons.support.ReflectionSupport;

import org.springframework.util.ClassUtils;

/**
 * Runs each test on a Spring that works as before, but has renamed all internals that
 * this project uses. The test and all libraries are loaded a second time for that.
 */
final class PatchedSpring implements InvocationInterceptor {

	/** The methods and fields, by the prefix of the classes that declare and use them. */
	private static final Map<String, List<String>> MEMBERS = Map.ofEntries(
			Map.entry("org.springframework.context.event.",
					List.of("getTaskExecutor", "getErrorHandler", "invokeListener", "getApplicationListeners",
							"getTargetMethod")),
			Map.entry("org.springframework.context.support.DefaultLifecycleProcessor", List.of("getLifecycleBeans")),
			Map.entry("org.springframework.cache.interceptor.SimpleKey", List.of("params")),
			Map.entry("org.springframework.integration.endpoint.", List.of("adviceChain")),
			Map.entry("org.springframework.integration.channel.", List.of("executor")),
			Map.entry("org.springframework.scheduling.support.CronTrigger", List.of("zoneId")),
			Map.entry("org.springframework.scheduling.config.ScheduledTaskRegistrar", List.of("oneTimeTasks")),
			Map.entry("org.springframework.cache.concurrent.ConcurrentMapCacheManager", List.of("dynamic")),
			Map.entry("org.springframework.cache.caffeine.CaffeineCacheManager",
					List.of("dynamic", "createCaffeineCache")));

	private static final ClassLoader LOADER = new RenamingLoader();

	@Override
	public void interceptTestMethod(Invocation<Void> invocation, ReflectiveInvocationContext<Method> test,
			ExtensionContext context) throws ReflectiveOperationException {
		invocation.skip();
		ClassLoader previous = ClassUtils.overrideThreadContextClassLoader(LOADER);
		try {
			Class<?> type = LOADER.loadClass(test.getTargetClass().getName());
			ReflectionSupport.invokeMethod(type.getDeclaredMethod(test.getExecutable().getName()),
					ReflectionSupport.newInstance(type));
		}
		finally {
			Thread.currentThread().setContextClassLoader(previous);
		}
	}

	/** A name of the same length leaves the rest of a class file valid. */
	private static String renamed(String name) {
		return name.substring(0, name.length() - 1) + "_";
	}

	private static final class RenamingLoader extends URLClassLoader {

		RenamingLoader() {
			super(new URL[0], getPlatformClassLoader());
			for (String entry : System.getProperty("java.class.path").split(File.pathSeparator, -1)) {
				try {
					addURL(Path.of(entry).toUri().toURL());
				}
				catch (MalformedURLException ex) {
					throw new IllegalStateException(ex);
				}
			}
		}

		@Override
		protected Class<?> findClass(String name) throws ClassNotFoundException {
			if (!name.startsWith("org.springframework.")) {
				return super.findClass(name);
			}
			URL file = findResource(name.replace('.', '/') + ".class");
			if (file == null) {
				throw new ClassNotFoundException(name);
			}
			try (InputStream content = file.openStream()) {
				byte[] patched = patch(name, new String(content.readAllBytes(), StandardCharsets.ISO_8859_1))
					.getBytes(StandardCharsets.ISO_8859_1);
				return defineClass(name, patched, 0, patched.length);
			}
			catch (IOException ex) {
				throw new ClassNotFoundException(name, ex);
			}
		}

		private static String patch(String className, String content) {
			for (Map.Entry<String, List<String>> members : MEMBERS.entrySet()) {
				if (className.startsWith(members.getKey())) {
					for (String member : members.getValue()) {
						content = content.replace(constant(member), constant(renamed(member)));
					}
				}
			}
			return content;
		}

		/** Returns a text as the constant pool has it: a tag, the length and the text. */
		private static String constant(String text) {
			return "\1\0" + (char) text.length() + text;
		}

	}

}
