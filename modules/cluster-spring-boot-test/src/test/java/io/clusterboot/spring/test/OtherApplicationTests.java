package io.clusterboot.spring.test;

import java.io.IOException;
import java.io.InputStream;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.jar.JarEntry;
import java.util.jar.JarOutputStream;

import io.clusterboot.NodeAddress;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.http.client.ReactorResourceFactory;
import org.springframework.mock.env.MockEnvironment;
import org.springframework.test.context.MergedContextConfiguration;

import static org.assertj.core.api.Assertions.assertThat;
import static org.mockito.BDDMockito.given;
import static org.mockito.Mockito.mock;

/**
 * Tests for {@link OtherApplication}.
 */
class OtherApplicationTests {

	private static final String NO_WEB = "spring.main.web-application-type=none";

	@ParameterizedTest
	@CsvSource(delimiter = '|', textBlock = """
			# property                   | jar of the test's application | currency
			unrelated=1                  | false                         | EUR
			spring.profiles.active=swiss | false                         | CHF
			currency=GBP                 | false                         | GBP
			spring.config.name=other     | false                         | NOK
			unrelated=1                  | true                          |
			""")
	void readsTheConfigurationFilesOfItsOwnJar(String property, boolean own, String currency, @TempDir Path directory)
			throws Exception {
		try (URLClassLoader loader = new URLClassLoader(new URL[] { createJar(directory) }, null)) {
			Class<?> main = loader.loadClass(Empty.class.getName());
			try (ConfigurableApplicationContext context = start(own ? main : Fake.class, List.of(main, Fake.class),
					property)) {
				assertThat(context.getEnvironment().getProperty("currency")).isEqualTo(currency);
				assertThat(context.getEnvironment().getProperty("spring.application.name")).isEqualTo("orders");
				assertThat(context.getEnvironment().getProperty("clusterboot.name")).isEqualTo("shop");
			}
		}
	}

	@Test
	void sharesNoEventLoopsWithOtherMembers() {
		try (ConfigurableApplicationContext context = start(Fake.class, List.of(Fake.class, Reactive.class), NO_WEB)) {
			assertThat(context.getBean(ReactorResourceFactory.class).isUseGlobalResources()).isFalse();
		}
	}

	private static ConfigurableApplicationContext start(Class<?> ofTheTest, List<Class<?>> classes, String property) {
		MergedContextConfiguration configuration = mock();
		given(configuration.getClasses()).willReturn(new Class<?>[] { ofTheTest });
		OwnApplication test = new OwnApplication(configuration,
				new MockEnvironment().withProperty("clusterboot.name", "shop"));
		OtherApplication application = new OtherApplication("orders", classes, List.of(NO_WEB, property), test);
		return application.start(new TestMember(application, new NodeAddress("127.0.0.1", 1), List.of(), mock()));
	}

	private static URL createJar(Path directory) throws IOException {
		Path jar = directory.resolve("orders 1.0.jar");
		String path = Empty.class.getName().replace('.', '/') + ".class";
		try (JarOutputStream out = new JarOutputStream(Files.newOutputStream(jar));
				InputStream type = Empty.class.getResourceAsStream("/" + path)) {
			out.putNextEntry(new JarEntry(path));
			type.transferTo(out);
			Map<String, String> files = Map.of("application.yml", "currency: EUR\nspring.application.name: other",
					"config/application-swiss.properties", "currency=CHF");
			for (Map.Entry<String, String> file : files.entrySet()) {
				out.putNextEntry(new JarEntry(file.getKey()));
				out.write(file.getValue().getBytes(StandardCharsets.UTF_8));
			}
		}
		return jar.toUri().toURL();
	}

	static class Fake {

		@Bean
		FakeCluster cluster() {
			return new FakeCluster();
		}

	}

	static class Reactive {

		@Bean
		ReactorResourceFactory resources() {
			return new ReactorResourceFactory();
		}

	}

}
