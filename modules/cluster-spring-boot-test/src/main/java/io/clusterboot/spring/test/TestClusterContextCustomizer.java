package io.clusterboot.spring.test;

import org.jspecify.annotations.Nullable;

import org.springframework.beans.factory.support.DefaultSingletonBeanRegistry;
import org.springframework.context.ApplicationContext;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.test.context.ContextCustomizer;
import org.springframework.test.context.MergedContextConfiguration;
import org.springframework.test.context.SmartContextLoader;

/**
 * Makes the application context of a test a member of a {@link TestCluster}, and first
 * starts the other members: they load the same configuration and come here as well.
 *
 * @param members the number of members
 */
record TestClusterContextCustomizer(int members) implements ContextCustomizer {

	/** The other member whose context this thread is loading. */
	private static final ThreadLocal<@Nullable TestMember> LOADING = new ThreadLocal<>();

	TestClusterContextCustomizer {
		if (members < 1) {
			throw new IllegalArgumentException(
					"@AutoConfigureTestCluster needs at least 1 member, but members is " + members);
		}
	}

	@Override
	public void customizeContext(ConfigurableApplicationContext context, MergedContextConfiguration configuration) {
		TestMember loading = LOADING.get();
		if (loading != null) {
			loading.join(context);
			TestMember.useFreePorts(context);
			return;
		}
		TestCluster cluster = new TestCluster(this.members, (member) -> load(configuration, member));
		DefaultSingletonBeanRegistry beans = (DefaultSingletonBeanRegistry) context.getBeanFactory();
		beans.registerSingleton("testCluster", cluster);
		beans.registerDisposableBean("testCluster", cluster::close);
		cluster.start(context);
	}

	private static ConfigurableApplicationContext load(MergedContextConfiguration configuration, TestMember member) {
		LOADING.set(member);
		try {
			ApplicationContext context = ((SmartContextLoader) configuration.getContextLoader())
				.loadContext(configuration);
			return (ConfigurableApplicationContext) context;
		}
		catch (Exception ex) {
			throw new IllegalStateException("Could not start the member " + member.address(), ex);
		}
		finally {
			LOADING.remove();
		}
	}

}
