package io.clusterboot.spring.test;

import java.util.List;

import org.jspecify.annotations.Nullable;

import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.core.env.Environment;
import org.springframework.test.context.MergedContextConfiguration;
import org.springframework.test.context.SmartContextLoader;
import org.springframework.util.StringUtils;

/**
 * The application of the test. Its other members load the same configuration, including
 * the {@link TestClusterContextCustomizer}.
 *
 * @param configuration the configuration of the test
 * @param environment the environment of the test's own application context
 */
record OwnApplication(MergedContextConfiguration configuration, Environment environment) implements MemberApplication {

	private static final ThreadLocal<@Nullable TestMember> LOADING = new ThreadLocal<>();

	/** Returns the other member whose context this thread is loading. */
	static @Nullable TestMember loading() {
		return LOADING.get();
	}

	@Override
	public String name() {
		return this.environment.getProperty("spring.application.name", "");
	}

	/** Returns the name of the cluster, which the node does not know before its start. */
	String clusterName() {
		return this.environment.getProperty("clusterboot.name", StringUtils.hasText(name()) ? name() : "cluster");
	}

	List<Class<?>> classes() {
		return List.of(this.configuration.getClasses());
	}

	@Override
	public ConfigurableApplicationContext start(TestMember member) {
		LOADING.set(member);
		try {
			return (ConfigurableApplicationContext) ((SmartContextLoader) this.configuration.getContextLoader())
				.loadContext(this.configuration);
		}
		catch (Exception ex) {
			throw new IllegalStateException("Could not start the member " + member.address(), ex);
		}
		finally {
			LOADING.remove();
		}
	}

}
