package io.clusterboot.spring.test;

import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;

import io.clusterboot.Cluster;
import io.clusterboot.NodeAddress;
import io.clusterboot.internal.spring.feature.TestSupport;
import io.clusterboot.internal.spring.topics.TopicReadiness;
import io.clusterboot.spring.autoconfigure.ClusterChannelCustomizer;
import org.jspecify.annotations.Nullable;

import org.springframework.beans.factory.support.BeanDefinitionRegistry;
import org.springframework.context.ApplicationContext;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.core.env.MapPropertySource;
import org.springframework.core.io.support.SpringFactoriesLoader;

/**
 * A member of a {@link TestCluster}: an application context with its own beans. After a
 * restart, the member has the same address and a new context.
 */
public final class TestMember {

	private final MemberApplication application;

	private final NodeAddress address;

	private final List<NodeAddress> seedNodes;

	private final ClusterChannelCustomizer network;

	private volatile @Nullable ConfigurableApplicationContext context;

	TestMember(MemberApplication application, NodeAddress address, List<NodeAddress> seedNodes,
			ClusterChannelCustomizer network) {
		this.application = application;
		this.address = address;
		this.seedNodes = seedNodes;
		this.network = network;
	}

	/**
	 * Returns the address of this member in the cluster.
	 * @return the address, which stays the same
	 */
	public NodeAddress address() {
		return this.address;
	}

	/**
	 * Returns whether this member runs. A member that has crashed or left does not run.
	 * @return true if this member has an application context
	 */
	public boolean isRunning() {
		return this.context != null;
	}

	/**
	 * Returns the application context of this member.
	 * @return the context
	 * @throws IllegalStateException if this member does not run
	 */
	public ApplicationContext context() {
		return runningContext();
	}

	/**
	 * Returns a bean of this member.
	 * @param <T> the type of the bean
	 * @param type the type of the bean
	 * @return the bean
	 * @throws IllegalStateException if this member does not run
	 */
	public <T> T getBean(Class<T> type) {
		return runningContext().getBean(type);
	}

	/**
	 * Returns the cluster as this member sees it.
	 * @return the bean {@link Cluster}
	 * @throws IllegalStateException if this member does not run
	 */
	public Cluster cluster() {
		return getBean(Cluster.class);
	}

	/**
	 * Returns the port of this member's web server.
	 * @return the port, which changes with a restart
	 * @throws IllegalStateException if this member does not run, or has no web server
	 */
	public int webPort() {
		Integer port = runningContext().getEnvironment().getProperty("local.server.port", Integer.class);
		if (port == null) {
			throw new IllegalStateException("The member " + this.address + " has no web server. "
					+ ((this.application instanceof OwnApplication)
							? "Set webEnvironment = RANDOM_PORT in @SpringBootTest"
							: "Check spring.main.web-application-type of the application '" + this.application.name()
									+ "'"));
		}
		return port;
	}

	MemberApplication application() {
		return this.application;
	}

	/** Returns whether this member has been there from the start, and so votes. */
	boolean isSeedNode() {
		return this.seedNodes.contains(this.address);
	}

	Collection<TestSupport> features() {
		return runningContext().getBeansOfType(TestSupport.class, false, false).values();
	}

	void start() {
		this.context = this.application.start(this);
	}

	ConfigurableApplicationContext runningContext() {
		ConfigurableApplicationContext context = this.context;
		if (context == null) {
			throw new IllegalStateException("The member " + this.address + " does not run");
		}
		return context;
	}

	void setContext(@Nullable ConfigurableApplicationContext context) {
		this.context = context;
	}

	/** Gives an application context the address of this member. */
	void join(ConfigurableApplicationContext context) {
		String seedNodes = this.seedNodes.stream().map(NodeAddress::toString).collect(Collectors.joining(","));
		setProperties(context,
				Map.of("clusterboot.host", this.address.host(), "clusterboot.port", this.address.port(),
						"clusterboot.bind-port", this.address.port(), "clusterboot.seed-nodes", seedNodes,
						"clusterboot.shutdown-delay", "0s"));
		context.getBeanFactory().registerSingleton("testClusterNetwork", this.network);
		SpringFactoriesLoader.loadFactories(TestSupport.class, context.getClassLoader())
			.forEach((feature) -> context.getBeanFactory().registerSingleton(feature.getClass().getName(), feature));
		// the members start one after the other, so the first one would wait alone
		context.addBeanFactoryPostProcessor(
				(beans) -> List.of(beans.getBeanNamesForType(TopicReadiness.class, true, false))
					.forEach(((BeanDefinitionRegistry) beans)::removeBeanDefinition));
	}

	/** Lets the servers of an application listen on free ports. */
	static void useFreePorts(ConfigurableApplicationContext context) {
		Map<String, Object> ports = new TreeMap<>(Map.of("server.port", 0, "spring.grpc.server.port", 0));
		if (context.getEnvironment().containsProperty("management.server.port")) {
			ports.put("management.server.port", 0);
		}
		setProperties(context, ports);
	}

	private static void setProperties(ConfigurableApplicationContext context, Map<String, Object> properties) {
		context.getEnvironment()
			.getPropertySources()
			.addFirst(new MapPropertySource("testCluster " + properties.keySet(), properties));
	}

	@Override
	public String toString() {
		return this.address.toString();
	}

}
