package io.clusterboot.spring.autoconfigure;

import java.time.Duration;
import java.util.Collection;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.IntConsumer;

import io.clusterboot.Cluster;
import io.clusterboot.DeputyLeaseStore;
import io.clusterboot.InvalidSettingException;
import io.clusterboot.LeaseStore;
import io.clusterboot.NodeId;
import io.clusterboot.QuorumMode;
import io.clusterboot.internal.assembly.OwnershipServices;
import io.clusterboot.internal.assembly.ShutdownSequence;
import io.clusterboot.internal.feature.ShutdownStage;
import io.clusterboot.internal.logging.Loggers;
import io.clusterboot.internal.runtime.ClusterRuntime;
import io.clusterboot.internal.splits.ContactPointRegistry;
import io.clusterboot.internal.spring.feature.HostedWork;
import io.clusterboot.internal.spring.membership.ApplicationExecutors;
import io.clusterboot.internal.spring.membership.ApplicationLaunch;
import io.clusterboot.internal.spring.membership.ClusterEventListenerFactory;
import io.clusterboot.internal.spring.membership.ClusterEventPublisher;
import io.clusterboot.internal.spring.membership.ClusterHolder;
import io.clusterboot.internal.spring.membership.ClusterTransportLifecycle;
import io.clusterboot.internal.spring.membership.ContextEnd;
import io.clusterboot.internal.spring.membership.KeepAlive;
import io.clusterboot.internal.spring.membership.MembershipTerminationHandler;
import io.clusterboot.internal.spring.membership.ReadinessGate;
import io.clusterboot.internal.spring.membership.StageLifecycle;
import io.clusterboot.internal.spring.membership.StandbyProperty;
import io.clusterboot.internal.spring.membership.VirtualThreadTasks;
import io.clusterboot.internal.spring.membership.WorkTimeout;
import io.clusterboot.internal.spring.membership.address.IsolationWarnings;
import io.clusterboot.internal.spring.membership.address.LocalMachine;
import io.clusterboot.internal.spring.membership.address.OneMachineCheck;
import io.clusterboot.internal.spring.membership.address.SeedNameWatch;
import io.clusterboot.internal.spring.ownership.SingletonBeanPostProcessor;
import io.clusterboot.internal.spring.ownership.Singletons;
import io.clusterboot.internal.spring.ports.ReadinessPublisher;
import io.clusterboot.internal.spring.usage.ClusterUse;
import io.clusterboot.internal.transport.Transport;
import io.clusterboot.messaging.Messenger;
import io.clusterboot.settings.ClusterSettings;
import org.jspecify.annotations.Nullable;

import org.springframework.beans.factory.BeanFactory;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.beans.factory.support.BeanDefinitionRegistryPostProcessor;
import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.autoconfigure.availability.ApplicationAvailabilityAutoConfiguration;
import org.springframework.boot.autoconfigure.condition.ConditionalOnBooleanProperty;
import org.springframework.boot.autoconfigure.condition.ConditionalOnClass;
import org.springframework.boot.autoconfigure.condition.ConditionalOnMissingBean;
import org.springframework.boot.autoconfigure.condition.ConditionalOnThreading;
import org.springframework.boot.autoconfigure.condition.SearchStrategy;
import org.springframework.boot.autoconfigure.ssl.SslAutoConfiguration;
import org.springframework.boot.availability.ApplicationAvailability;
import org.springframework.boot.context.properties.EnableConfigurationProperties;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.boot.thread.Threading;
import org.springframework.context.ApplicationContext;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Import;
import org.springframework.context.annotation.Lazy;
import org.springframework.core.env.Environment;

/**
 * {@link EnableAutoConfiguration Auto-configuration} that makes the application a member
 * of a cluster. The node opens the cluster port before the web server starts, and joins
 * the cluster when the web server accepts requests. At a shutdown, the member leaves the
 * cluster after the web server and the executors have stopped, and then closes the
 * cluster port.
 * <p>
 * If your application declares its own {@link Cluster} bean, that bean must open the
 * cluster port and join the cluster itself. At a shutdown, the bean leaves the cluster in
 * the same way as the auto-configured one.
 */
@AutoConfiguration(after = SslAutoConfiguration.class, before = ApplicationAvailabilityAutoConfiguration.class)
@ConditionalOnClass(ClusterRuntime.class)
@ConditionalOnBooleanProperty(name = "clusterboot.enabled", matchIfMissing = true)
@EnableConfigurationProperties({ ClusterProperties.class, ClusterReadinessProperties.class,
		ClusterShutdownProperties.class, ClusterWatchdogProperties.class })
@Import({ ClusterSettingsConfiguration.class, ClusterTransportConfiguration.class,
		SecretSanitizingConfiguration.class })
public final class ClusterAutoConfiguration {

	@Bean
	static SingletonBeanPostProcessor clusterSingletonBeanPostProcessor() {
		return new SingletonBeanPostProcessor();
	}

	@Bean
	static Singletons clusterSingletons() {
		return new Singletons();
	}

	@Bean
	@ConditionalOnMissingBean(Cluster.class)
	ClusterHolder clusterHolder(ClusterSettings settings, Transport transport, ObjectProvider<LeaseStore> leases,
			ObjectProvider<ContactPointRegistry.OfWitness> registry, ConfigurableApplicationContext context) {
		ClusterRuntime cluster = new ClusterRuntime(settings, transport, witness(settings.quorum().mode(), leases),
				registry.getIfAvailable());
		context.addApplicationListener(new StandbyProperty(cluster,
				() -> Binder.get(context.getEnvironment()).bind("clusterboot.standby", Boolean.class).orElse(false)));
		cluster.onTerminated(new MembershipTerminationHandler(settings.onRemoved(), cluster::close, context,
				ApplicationLaunch.exitOf(context)));
		return new ClusterHolder(cluster);
	}

	@Bean(destroyMethod = "")
	@ConditionalOnMissingBean(Cluster.class)
	ClusterRuntime cluster(ClusterHolder node) {
		return node.runtime();
	}

	@Bean(destroyMethod = "")
	@ConditionalOnMissingBean
	ClusterHolder clusterHolderOfApplication(Cluster cluster) {
		return new ClusterHolder(cluster);
	}

	/**
	 * Without {@link QuorumMode#WITNESS}, the store is created on first use: the other
	 * members may still use a witness, for example while a rolling update changes the
	 * mode.
	 */
	private static @Nullable LeaseStore witness(QuorumMode mode, ObjectProvider<LeaseStore> leases) {
		if (mode == QuorumMode.WITNESS) {
			return leases.getIfAvailable();
		}
		return new LazyLeaseStore(leases);
	}

	@Bean
	static ClusterEventListenerFactory clusterEventListenerFactory() {
		return new ClusterEventListenerFactory();
	}

	@Bean
	ClusterTransportLifecycle clusterTransportLifecycle(ClusterHolder node, ClusterSettings settings,
			ConfigurableApplicationContext context) {
		ContextEnd end = new ContextEnd(context);
		ClusterEventPublisher events = new ClusterEventPublisher(node.cluster(), context);
		ClusterUse use = new ClusterUse(context.getBeanFactory(), node.cluster(), settings);
		KeepAlive keepAlive = new KeepAlive(use::reasonToRun, ApplicationLaunch.isKeptAlive(context));
		if (node.cluster() instanceof ClusterRuntime runtime) {
			return new ClusterTransportLifecycle(runtime::bind, runtime::close, events, end, keepAlive);
		}
		return new ClusterTransportLifecycle(() -> {
		}, () -> {
		}, events, end, keepAlive);
	}

	/** What must not wait for running tasks. */
	@Bean
	StageLifecycle clusterSavingLifecycle(ShutdownSequence shutdown, ClusterTransportLifecycle transport,
			ClusterShutdownProperties times, ConfigurableListableBeanFactory beans) {
		Optional<OwnershipServices> ownership = beans.getBeansOfType(OwnershipServices.class, false, false)
			.values()
			.stream()
			.findFirst();
		Collection<HostedWork> hosted = beans.getBeansOfType(HostedWork.class, false, false).values();
		return new StageLifecycle(shutdown, ShutdownStage.SAVING, transport.end()).precededBy((callback) -> {
			Runnable next = afterTheirTasks(hosted, new ApplicationExecutors(beans), callback);
			return () -> {
				ownership.ifPresent((services) -> services.failWaitingAttempts(times.shutdownLockWait()));
				next.run();
			};
		});
	}

	/** A last step, such as a passivation, may hand its work to an executor. */
	private static Runnable afterTheirTasks(Collection<HostedWork> hosted, ApplicationExecutors executors,
			Runnable callback) {
		return hosted.stream().anyMatch(HostedWork::hosts) ? executors.afterNewTasks(callback) : callback;
	}

	/** Running tasks end first, as they may still use entities, locks and topics. */
	@Bean
	StageLifecycle clusterEntityLifecycle(ShutdownSequence shutdown, ClusterTransportLifecycle transport,
			ConfigurableListableBeanFactory beans, Environment environment) {
		boolean quartzAwaited = Binder.get(environment)
			.bind("spring.quartz.wait-for-jobs-to-complete-on-shutdown", Boolean.class)
			.orElseGet(() -> false);
		Collection<HostedWork> hosted = beans.getBeansOfType(HostedWork.class, false, false).values();
		return new StageLifecycle(shutdown, ShutdownStage.ENTITIES, transport.end(),
				() -> hosted.forEach(HostedWork::start))
			.precededBy((callback) -> {
				ApplicationExecutors executors = new ApplicationExecutors(beans);
				executors.awaitTasks(shutdown.workTimeout(), quartzAwaited);
				return afterTheirTasks(hosted, executors, callback);
			});
	}

	@Bean
	@ConditionalOnThreading(Threading.VIRTUAL)
	static BeanDefinitionRegistryPostProcessor clusterVirtualThreadTasksRegistrar(Environment environment) {
		return (registry) -> VirtualThreadTasks.register(registry, environment);
	}

	/** Does not depend on the cluster, because listeners are created early. */
	@Bean
	@ConditionalOnMissingBean(value = ApplicationAvailability.class, search = SearchStrategy.CURRENT)
	ReadinessGate applicationAvailability(ObjectProvider<ClusterHolder> node) {
		ReadinessGate gate = new ReadinessGate();
		gate.add(() -> ClusterRuntime.of(node.getObject().cluster())
			.flatMap((runtime) -> runtime.splits().notReadyBecause()));
		return gate;
	}

	@Bean
	@Lazy(false)
	@ConditionalOnMissingBean(name = "clusterReadinessPublisher")
	ReadinessPublisher clusterReadinessPublisher(ClusterHolder node, ObjectProvider<ReadinessGate> gate,
			ApplicationContext context) {
		Optional<ReadinessGate> own = Optional.ofNullable(gate.getIfAvailable());
		return new ReadinessPublisher(node.cluster(), node.services().newTimer(), context,
				() -> own.flatMap(ReadinessGate::objection).isPresent());
	}

	@Bean
	ShutdownSequence clusterShutdownSequence(ClusterHolder node, ClusterSettings settings,
			ClusterShutdownProperties times, ConfigurableApplicationContext context) {
		times.check();
		Binder binder = Binder.get(context.getEnvironment());
		return new ShutdownSequence(node.cluster(), node.services(), settings.shutdownTimeout(),
				WorkTimeout.of(times.shutdownWorkTimeout(), (name) -> binder.bind(name, Duration.class).orElse(null)));
	}

	/** Each application creates it, also with lazy initialization. */
	@Bean
	StageLifecycle clusterMembershipLifecycle(ClusterHolder node, ClusterSettings settings, ShutdownSequence shutdown,
			ClusterTransportLifecycle transport, ClusterReadinessProperties readiness,
			ClusterWatchdogProperties watchdog, ConfigurableApplicationContext context) {
		ClusterWatchdogConfiguration.configure(node.services().watchdog(), watchdog, context);
		configureReadiness(readiness, settings, context);
		boolean test = ApplicationLaunch.isTest();
		boolean deployed = !test && IsolationWarnings.isDeployed(context.getEnvironment());
		new IsolationWarnings(settings, new LocalMachine(), deployed).watch(context);
		Optional<SeedNameWatch> seedName = Optional
			.ofNullable(context.getBeanProvider(ResolvedSettings.class).getIfAvailable())
			.map(ResolvedSettings::seedEntry)
			.filter((entry) -> !entry.address().isLoopback())
			.map((entry) -> new SeedNameWatch(entry, new LocalMachine()));
		if (context.getBeanNamesForType(Messenger.class, true, false).length == 0) {
			// it has no handler, so routers pass it
			node.services().offers().announce();
		}
		return new StageLifecycle(shutdown, ShutdownStage.MEMBERSHIP, transport.end(), () -> {
			// not earlier, because a training run on a build platform ends before this
			if (!test) {
				OneMachineCheck.check(settings, context.getEnvironment());
			}
			transport.events().start();
			ClusterRuntime.of(node.cluster()).ifPresent(ClusterRuntime::join);
			seedName.ifPresent((watch) -> {
				IntConsumer exit = ApplicationLaunch.exitOf(context);
				watch.start(context, () -> MembershipTerminationHandler.close(context, exit));
			});
		});
	}

	private static void configureReadiness(ClusterReadinessProperties properties, ClusterSettings settings,
			BeanFactory beans) {
		ReadinessGate gate = beans.getBeanProvider(ReadinessGate.class).getIfAvailable();
		if (properties.ownership()) {
			OwnershipServices services = beans.getBeanProvider(OwnershipServices.class).getIfAvailable();
			if (gate == null || services == null) {
				throw new InvalidSettingException("clusterboot.readiness.ownership",
						"it has no effect without messaging, or with an ApplicationAvailability bean of the application");
			}
			gate.add(services.createReadiness(settings.seedNodes())::objection);
		}
		else if (gate == null) {
			Loggers.MEMBERSHIP.warn("The application has its own ApplicationAvailability bean. "
					+ "A new node that cannot reach the others becomes ready, "
					+ "unless the readiness group includes the health indicator 'cluster'");
		}
	}

	/** Looks up the {@link LeaseStore} bean on each use. */
	record LazyLeaseStore(ObjectProvider<LeaseStore> leases) implements DeputyLeaseStore {

		@Override
		public OptionalLong acquire(String name, NodeId owner, Duration validity) {
			return this.leases.getObject().acquire(name, owner, validity);
		}

		@Override
		public void release(String name, long token) {
			this.leases.getObject().release(name, token);
		}

		@Override
		public boolean supportsDeputies() {
			return this.leases.getObject() instanceof DeputyLeaseStore store && store.supportsDeputies();
		}

		@Override
		public Optional<Reading> read(String name) {
			return deputyStore().read(name);
		}

		@Override
		public OptionalLong take(String name, @Nullable String revision, Entry entry) {
			return deputyStore().take(name, revision, entry);
		}

		@Override
		public boolean renew(String name, long token, Entry entry) {
			return deputyStore().renew(name, token, entry);
		}

		@Override
		public void release(String name, NodeId holder, long token, boolean keysFree) {
			deputyStore().release(name, holder, token, keysFree);
		}

		private DeputyLeaseStore deputyStore() {
			return (DeputyLeaseStore) this.leases.getObject();
		}

	}

}
