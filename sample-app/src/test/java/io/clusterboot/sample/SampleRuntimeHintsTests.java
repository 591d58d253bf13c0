package io.clusterboot.sample;

import io.clusterboot.sample.quotes.Pricing;
import io.clusterboot.sample.quotes.Quote;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import org.springframework.aop.framework.AopProxyUtils;
import org.springframework.aot.generate.ClassNameGenerator;
import org.springframework.aot.generate.DefaultGenerationContext;
import org.springframework.aot.generate.InMemoryGeneratedFiles;
import org.springframework.aot.hint.MemberCategory;
import org.springframework.aot.hint.RuntimeHints;
import org.springframework.boot.test.util.TestPropertyValues;
import org.springframework.boot.web.server.servlet.context.AnnotationConfigServletWebServerApplicationContext;
import org.springframework.context.aot.ApplicationContextAotGenerator;
import org.springframework.javapoet.ClassName;

import static org.assertj.core.api.Assertions.assertThat;
import static org.springframework.aot.hint.predicate.RuntimeHintsPredicates.proxies;
import static org.springframework.aot.hint.predicate.RuntimeHintsPredicates.reflection;
import static org.springframework.aot.hint.predicate.RuntimeHintsPredicates.resource;

/**
 * Tests that a native image of the sample can call its exchange interface and listeners.
 */
@Tag("slow")
class SampleRuntimeHintsTests {

	private static final RuntimeHints hints = new RuntimeHints();

	@BeforeAll
	static void processAheadOfTime() {
		AnnotationConfigServletWebServerApplicationContext context = new AnnotationConfigServletWebServerApplicationContext();
		context.register(SampleApplication.class);
		TestPropertyValues.of("clusterboot.dashboard.enabled=true").applyTo(context);
		DefaultGenerationContext generation = new DefaultGenerationContext(
				new ClassNameGenerator(ClassName.get(SampleApplication.class)), new InMemoryGeneratedFiles(), hints);
		new ApplicationContextAotGenerator().processAheadOfTime(context, generation);
	}

	@Test
	void coverTheClientAndTheServiceOfQuotes() {
		assertThat(proxies().forInterfaces(AopProxyUtils.completeJdkProxyInterfaces(Pricing.class))).accepts(hints);
		assertThat(reflection().onMethodInvocation(Pricing.class, "quote")).accepts(hints);
		assertThat(reflection().onType(Quote.class)
			.withMemberCategories(MemberCategory.INVOKE_DECLARED_CONSTRUCTORS, MemberCategory.ACCESS_DECLARED_FIELDS))
			.accepts(hints);
	}

	@Test
	void coverTheListenerForTraffic() throws ClassNotFoundException {
		assertThat(reflection().onMethodInvocation("io.clusterboot.sample.page.TrafficController", "sentByThisNode"))
			.accepts(hints);
	}

	@Test
	void coverTheDashboard() {
		assertThat(resource().forResource("io/clusterboot/spring/autoconfigure/dashboard/page.js")).accepts(hints);
	}

}
