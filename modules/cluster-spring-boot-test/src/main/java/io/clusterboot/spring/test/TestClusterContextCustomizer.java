package io.clusterboot.spring.test;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;

import org.springframework.beans.factory.support.DefaultSingletonBeanRegistry;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.test.context.ContextCustomizer;
import org.springframework.test.context.MergedContextConfiguration;

/**
 * Makes the application context of a test a member of a {@link TestCluster}, and first
 * starts the other members. Those of the same application come here as well.
 *
 * @param members the number of members that run the application of the test
 * @param applications the other applications
 */
record TestClusterContextCustomizer(int members, List<TestApplication> applications) implements ContextCustomizer {

	TestClusterContextCustomizer {
		requireMember("@AutoConfigureTestCluster", members);
		applications.forEach((other) -> requireMember("The application '" + other.name() + "'", other.members()));
	}

	private static void requireMember(String subject, int members) {
		if (members < 1) {
			throw new IllegalArgumentException(subject + " needs at least 1 member, but members is " + members);
		}
	}

	@Override
	public void customizeContext(ConfigurableApplicationContext context, MergedContextConfiguration configuration) {
		TestMember loading = OwnApplication.loading();
		if (loading != null) {
			loading.join(context);
			TestMember.useFreePorts(context);
			return;
		}
		OwnApplication own = new OwnApplication(configuration, context.getEnvironment());
		List<MemberApplication> others = new ArrayList<>();
		for (TestApplication other : this.applications) {
			others.addAll(Collections.nCopies(other.members(),
					new OtherApplication(other.name(), List.of(other.classes()), List.of(other.properties()), own)));
		}
		others.addAll(Collections.nCopies(this.members - 1, own));
		TestCluster cluster = new TestCluster(own, others);
		DefaultSingletonBeanRegistry beans = (DefaultSingletonBeanRegistry) context.getBeanFactory();
		beans.registerSingleton("testCluster", cluster);
		beans.registerDisposableBean("testCluster", cluster::close);
		cluster.start(context);
	}

}
