package io.clusterboot;

import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;

import com.tngtech.archunit.core.domain.Dependency;
import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.core.domain.JavaClasses;
import io.clusterboot.spring.MainClasses;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests that each feature is one place. Its packages have the same name below
 * {@code internal}, {@code internal.spring} and {@code spring.autoconfigure}.
 */
@Tag("slow")
class FeatureTests {

	/**
	 * Each feature, with the internal types on which others may build. All others are its
	 * own. A new feature offers none.
	 */
	private static final Map<String, String> OFFERS = Map.ofEntries(Map.entry("bucket4j", ""), Map.entry("cache", ""),
			Map.entry("discovery", ""), Map.entry("entities", ""), Map.entry("events", ""),
			Map.entry("integration", ""),
			Map.entry("jobs",
					"CallLock CronPolicy FailoverPause IntervalPolicy JobCommand JobCommandException JobCommandHandler "
							+ "JobDefinition JobReports LocalJob OncePolicy ReactiveMethodRunnable Retirement SchedulePolicy "
							+ "RunRecord ScheduledCall SingletonJobs SpareThreads SpringCron TriggerPolicy"),
			Map.entry("load", ""),
			Map.entry("messaging",
					"AdmittedAnswer AfterFrame Answers Arguments BlockedCaller BoundedExecutor "
							+ "ClusterMessagingBeanRegistrationAotProcessor Codecs Coroutines DeclaredExceptions "
							+ "Detour GenericTypes Handling "
							+ "Invocation JsonCodec MessageThreads PayloadHints ReturnTypeAdapter ServiceMethod"),
			Map.entry("ownership",
					"CheckpointKeeper CompoundOwner DaemonThreads DefaultClusterLocks LockClaim LockName NodeStart "
							+ "OwnershipRuntime ScheduleReader ShardClaim WatchedHold"),
			Map.entry("ports", "ReadinessPublisher"),
			Map.entry("report", "Inspection LocalItem NameAdmission RateLimitCheck ReplicaCheck ReplicaWatch"),
			Map.entry("shedlock", ""), Map.entry("stores", ""),
			Map.entry("suspension", "Suspensions SuspensionProtocol"),
			Map.entry("topics", "DefaultClusterTopics DefaultTopic TopicFormat TopicObserver TopicsHolder"),
			Map.entry("websocket", ""));

	/** The node and the support for Spring. Each feature may use them. */
	private static final Set<String> BASE = Set.of("", "agreement", "beans", "compatibility", "detection", "downing",
			"election", "feature", "gossip", "health", "history", "joining", "logging", "membership", "node", "offers",
			"overlay", "protocol", "publishing", "runtime", "secret", "serving", "sharing", "splits", "state", "time",
			"transactions", "transport", "v1");

	/** They put the features together, and so does the auto-configuration. */
	private static final Set<String> ASSEMBLY = Set.of("assembly", "usage");

	private static final JavaClasses INTERNAL = MainClasses.in("io.clusterboot.internal");

	@Test
	void eachPackageIsAFeatureOrServesAllOfThem() {
		assertThat(INTERNAL.stream().map(FeatureTests::nameOf).distinct())
			.filteredOn((name) -> !BASE.contains(name) && !ASSEMBLY.contains(name))
			.isSubsetOf(OFFERS.keySet());
	}

	@Test
	void featuresUseOnlyWhatOthersOffer() {
		Set<String> used = new TreeSet<>();
		for (JavaClass type : INTERNAL) {
			if (!ASSEMBLY.contains(nameOf(type))) {
				type.getDirectDependenciesFromSelf()
					.stream()
					.map(Dependency::getTargetClass)
					.map(JavaClass::getBaseComponentType)
					.filter((target) -> OFFERS.containsKey(nameOf(target)) && !nameOf(target).equals(nameOf(type)))
					.forEach((target) -> used
						.add(nameOf(target) + " " + target.getName().replaceAll(".*\\.|\\$.*", "")));
			}
		}
		assertThat(used).isNotEmpty()
			.isSubsetOf(OFFERS.entrySet()
				.stream()
				.flatMap((offer) -> Stream.of(offer.getValue().split(" ", -1))
					.filter((type) -> !type.isEmpty())
					.map((type) -> offer.getKey() + " " + type))
				.toList());
	}

	@Test
	void featuresHaveNoTimerOfTheirOwn() {
		assertThat(INTERNAL.stream()
			.filter((type) -> OFFERS.containsKey(nameOf(type)))
			.flatMap((type) -> type.getAccessesFromSelf().stream())
			.filter((access) -> (access.getTargetOwner().getSimpleName() + "." + access.getName()).matches(
					"CompletableFuture.delayedExecutor|Executors.*Scheduled.*|(Scheduled.*Executor|VitalTimer).<init>"))
			.map((access) -> access.getOriginOwner().getSimpleName()))
			.as("its check must also run after the node has closed")
			.isSubsetOf("CallbackThreads");
	}

	/** Returns the name of the feature or the part of an internal type. */
	private static String nameOf(JavaClass type) {
		String name = type.getPackageName();
		return name.startsWith("io.clusterboot.internal.")
				? name.replaceFirst("io\\.clusterboot\\.internal\\.(spring\\.)?(\\w+).*", "$2") : "";
	}

}
