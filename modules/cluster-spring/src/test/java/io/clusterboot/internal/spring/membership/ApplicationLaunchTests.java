package io.clusterboot.internal.spring.membership;

import java.io.IOException;
import java.net.URL;
import java.net.URLClassLoader;

import org.junit.jupiter.api.Test;

import org.springframework.boot.web.context.servlet.AnnotationConfigServletWebApplicationContext;
import org.springframework.boot.web.server.reactive.context.ReactiveWebServerApplicationContext;
import org.springframework.boot.web.server.servlet.context.ServletWebServerApplicationContext;
import org.springframework.context.support.GenericApplicationContext;

import static org.assertj.core.api.Assertions.assertThat;

/** Tests which applications may end their JVM. */
class ApplicationLaunchTests {

	private static final ClassLoader MAIN = ClassLoader.getSystemClassLoader();

	@Test
	void aProgramOwnsItsProcessWithOrWithoutAServer() {
		assertThat(ownsProcess(new GenericApplicationContext(), MAIN)).isTrue();
		assertThat(ownsProcess(new ServletWebServerApplicationContext(), MAIN)).isTrue();
		assertThat(ownsProcess(new ReactiveWebServerApplicationContext(), MAIN)).isTrue();
	}

	@Test
	void aServletContextWithoutAServerOfItsOwnSharesTheProcess() {
		assertThat(ownsProcess(new AnnotationConfigServletWebApplicationContext(), MAIN)).isFalse();
	}

	@Test
	void eachContextThatAContainerHasLoadedSharesTheProcess() throws IOException {
		try (URLClassLoader war = new URLClassLoader(new URL[0], MAIN)) {
			assertThat(ownsProcess(new GenericApplicationContext(), war)).isFalse();
			assertThat(ownsProcess(new ServletWebServerApplicationContext(), war)).isFalse();
		}
	}

	private static boolean ownsProcess(GenericApplicationContext context, ClassLoader loader) {
		context.getBeanFactory().setBeanClassLoader(loader);
		return ApplicationLaunch.ownsProcess(context);
	}

}
