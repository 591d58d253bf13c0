package io.clusterboot.internal.spring.membership.address;

import java.net.InetAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;

import io.clusterboot.MemberUpEvent;
import io.clusterboot.NodeAddress;
import io.clusterboot.internal.logging.Loggers;
import io.clusterboot.internal.spring.membership.ApplicationLaunch;
import io.clusterboot.internal.time.OutsiderTimes;
import io.clusterboot.settings.ClusterSettings;
import org.slf4j.event.Level;

import org.springframework.boot.cloud.CloudPlatform;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.PayloadApplicationEvent;
import org.springframework.context.event.GenericApplicationListener;
import org.springframework.core.env.Environment;

/**
 * Warns about a node that its replicas cannot reach. Each of them is then a cluster of
 * its own, and runs each job unless the witness is the only voter.
 */
public final class IsolationWarnings {

	/** Files that Docker and Podman create in a container. */
	private static final List<String> CONTAINER_FILES = List.of("/.dockerenv", "/run/.containerenv");

	/** Properties that let a node listen outside loopback. */
	private static final List<String> NETWORK_PROPERTIES = List.of("clusterboot.security.secret",
			"clusterboot.ssl.bundle", "clusterboot.security.insecure");

	private final ClusterSettings settings;

	private final Machine machine;

	private final boolean deployed;

	/**
	 * Creates the warnings.
	 * @param deployed whether the application runs in a container or on a cloud platform
	 */
	public IsolationWarnings(ClusterSettings settings, Machine machine, boolean deployed) {
		this.settings = settings;
		this.machine = machine;
		this.deployed = deployed;
	}

	public static boolean isDeployed(Environment environment) {
		return OneMachineCheck.platform(environment).isPresent() || (!CloudPlatform.NONE.isEnforced(environment)
				&& CONTAINER_FILES.stream().anyMatch((file) -> Files.exists(Path.of(file))));
	}

	/** Checks the address now, and the members when one is up. */
	public void watch(ConfigurableApplicationContext context) {
		checkAddress();
		if (this.deployed) {
			watchMembers(context,
					CompletableFuture.delayedExecutor(OutsiderTimes.DEFAULT.startMs(), TimeUnit.MILLISECONDS));
		}
		else if (!ApplicationLaunch.isTest()) {
			checkSeedNodes(context.getEnvironment());
		}
	}

	/**
	 * One node must be the first. If its settings describe several nodes on one machine,
	 * it is alone only if no other one has joined in the time that a start takes.
	 * @param afterAStart runs a task when that time has passed
	 */
	void watchMembers(ConfigurableApplicationContext context, Executor afterAStart) {
		boolean expectsOthers = expectsOthersOnThisMachine(context.getEnvironment());
		if (expectsOthers) {
			checkSeedNodes(context.getEnvironment());
		}
		AtomicInteger mostMembers = new AtomicInteger();
		context
			.addApplicationListener(GenericApplicationListener.forEventType(PayloadApplicationEvent.class, (event) -> {
				if (event.getPayload() instanceof MemberUpEvent up) {
					int members = up.state().members().size();
					if (!expectsOthers) {
						checkAlone(members);
					}
					else if (mostMembers.getAndAccumulate(members, Math::max) == 0) {
						afterAStart.execute(() -> {
							if (context.isActive()) {
								checkAlone(mostMembers.get());
							}
						});
					}
				}
			}));
	}

	private boolean expectsOthersOnThisMachine(Environment environment) {
		List<NodeAddress> seeds = this.settings.seedNodes();
		return seeds.stream().allMatch(NodeAddress::isLoopback)
				&& seeds.stream().anyMatch((seed) -> seed.port() != this.settings.address().port())
				&& !isOpenToOtherMachines(environment) && OneMachineCheck.platform(environment).isEmpty();
	}

	private static boolean isOpenToOtherMachines(Environment environment) {
		return !environment.containsProperty("clusterboot.host")
				&& NETWORK_PROPERTIES.stream().anyMatch(environment::containsProperty);
	}

	/**
	 * Nothing tells a plain server from a laptop, except settings that only several
	 * machines need.
	 */
	void checkSeedNodes(Environment environment) {
		Collection<NodeAddress> voters = this.settings.groupSettings().seedNodes();
		if (voters.isEmpty() || !voters.stream().allMatch(NodeAddress::isLoopback)) {
			return;
		}
		Loggers.MEMBERSHIP.atLevel(isOpenToOtherMachines(environment) ? Level.WARN : Level.INFO)
			.log("All seed nodes are on loopback: {}. Members on another machine form a cluster of their own, which also "
					+ "runs each job. For several machines, list addresses that all of them reach in clusterboot.seed-nodes, "
					+ "or replace that property with clusterboot.contact-points.jdbc=true", voters);
	}

	void checkAddress() {
		List<NodeAddress> seeds = this.settings.seedNodes().stream().filter((seed) -> !seed.isLoopback()).toList();
		if (seeds.isEmpty() || !isOnLoopback()) {
			return;
		}
		List<NodeAddress> remote = ResolvedSeed.lookUp(seeds, this.machine)
			.stream()
			.filter((seed) -> !seed.isLoopback())
			.map(ResolvedSeed::entry)
			.toList();
		if (!remote.isEmpty()) {
			Loggers.MEMBERSHIP.warn("Other machines cannot reach this member: {} is a loopback address, but the seed "
					+ "nodes {} are not. Configure clusterboot.security.secret, clusterboot.ssl.bundle, or "
					+ "clusterboot.security.insecure=true in a network that you trust, "
					+ "and do not set clusterboot.host to loopback", this.settings.address(), remote);
		}
	}

	void checkAlone(int members) {
		boolean onlyWitnessVotes = this.settings.groupSettings().seedNodes().isEmpty();
		// such a node without contact points has warned when it formed its group
		if (!this.deployed || members > 1 || (onlyWitnessVotes && this.settings.contactPoints().isEmpty())) {
			return;
		}
		boolean searches = !this.settings.seedNodes().isEmpty() || !this.settings.contactPoints().isEmpty();
		if (!searches || isOnLoopback()) {
			Loggers.MEMBERSHIP.warn("This node is alone in a container or on a cloud platform, and members elsewhere "
					+ "cannot find it at {}. {}. For several members, configure "
					+ "clusterboot.seed-nodes or clusterboot.contact-points with addresses other than loopback, and "
					+ "clusterboot.security.secret, clusterboot.ssl.bundle or clusterboot.security.insecure",
					this.settings.address(), onlyWitnessVotes ? "They wait for the one that holds the witness"
							: "Each member then runs each job");
		}
		else if (this.settings.seedNodes().equals(List.of(this.settings.address()))
				&& this.settings.address().host().equals(this.machine.name())) {
			Loggers.MEMBERSHIP
				.warn("The only seed node {} is the host name of this container. If members have the same "
						+ "host name, each of them is a cluster of its own and runs each job. For several containers, "
						+ "use clusterboot.contact-points.dns-name", this.settings.address());
		}
	}

	/** A name that is loopback on this machine only may lead other machines here. */
	private boolean isOnLoopback() {
		NodeAddress address = this.settings.address();
		if (address.isLoopback()) {
			return true;
		}
		Map<String, List<InetAddress>> found = this.machine.lookUp(List.of(address.host(), this.settings.bindHost()));
		return found.values()
			.stream()
			.allMatch(
					(addresses) -> !addresses.isEmpty() && addresses.stream().allMatch(InetAddress::isLoopbackAddress));
	}

}
