package io.clusterboot.spring.autoconfigure.ownership;

import io.clusterboot.spring.OnOneMember;

import org.springframework.boot.WebApplicationType;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.SmartLifecycle;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.annotation.Import;

/** The application of {@link GuardedAheadOfTimeTests}, which checks its own guards. */
@Configuration(proxyBeanMethods = false)
@Import({ Journal.class, GuardedApplication.class, GuardedJobTests.Final.class, GuardedLifecycleTests.Endpoint.class })
public class GuardedAotApplication {

	@Bean
	@OnOneMember(value = "job", role = GuardedApplication.ROLE)
	GuardedJobTests.Plain job(Journal journal) {
		return new GuardedJobTests.Plain(journal, "job");
	}

	@Bean
	@OnOneMember(value = "importer", role = GuardedApplication.ROLE)
	SmartLifecycle importer(Journal journal) {
		return new JournalingLifecycle(journal, "importer");
	}

	public static void main(String[] arguments) {
		String[] work = { "final", "endpoint", "job", "importer" };
		try (ConfigurableApplicationContext context = start("clusterboot.roles=other")) {
			context.start();
			GuardedApplication.assertIdle(context, work);
		}
		try (ConfigurableApplicationContext context = start(GuardedApplication.WITH_ROLE)) {
			GuardedApplication.journal(context).awaitEntries(work);
		}
		System.out.println("The guards have held");
	}

	private static ConfigurableApplicationContext start(String roles) {
		return new SpringApplicationBuilder(GuardedAotApplication.class).web(WebApplicationType.NONE)
			.run("--clusterboot.port=0", "--" + roles);
	}

}
