package io.clusterboot.spring.autoconfigure.bucket4j;

import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;

import io.clusterboot.InvalidSettingException;
import io.clusterboot.internal.bucket4j.Buckets;
import io.clusterboot.internal.feature.NodeServices;
import io.clusterboot.internal.health.Watchdog;
import io.clusterboot.internal.spring.bucket4j.Bucket4jRules;
import io.clusterboot.internal.spring.bucket4j.BucketProxies;
import io.clusterboot.messaging.UndeliveredException;
import io.clusterboot.spring.PatientDefaults;
import io.clusterboot.testsupport.Patience;
import io.github.bucket4j.Bucket;
import io.github.bucket4j.BucketConfiguration;
import io.github.bucket4j.ConfigurationBuilder;
import io.github.bucket4j.distributed.proxy.AsyncProxyManager;
import io.github.bucket4j.distributed.proxy.ProxyManager;
import io.github.bucket4j.distributed.proxy.RemoteAsyncBucketBuilder;
import io.github.bucket4j.distributed.proxy.RemoteBucketBuilder;
import io.github.bucket4j.distributed.remote.CommandResult;
import io.github.bucket4j.distributed.remote.MultiResult;
import io.github.bucket4j.distributed.remote.RemoteCommand;
import io.github.bucket4j.distributed.remote.Request;
import io.github.bucket4j.distributed.remote.commands.CreateInitialStateAndExecuteCommand;
import io.github.bucket4j.distributed.remote.commands.MultiCommand;
import io.github.bucket4j.distributed.remote.commands.TryConsumeCommand;
import io.github.bucket4j.distributed.versioning.Versions;
import io.micrometer.core.instrument.binder.MeterBinder;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

import org.springframework.aot.generate.ClassNameGenerator;
import org.springframework.aot.generate.DefaultGenerationContext;
import org.springframework.aot.generate.GenerationContext;
import org.springframework.aot.generate.InMemoryGeneratedFiles;
import org.springframework.aot.hint.predicate.RuntimeHintsPredicates;
import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.test.context.FilteredClassLoader;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.boot.test.util.TestPropertyValues;
import org.springframework.context.annotation.AnnotationConfigApplicationContext;
import org.springframework.context.aot.ApplicationContextAotGenerator;
import org.springframework.context.support.GenericApplicationContext;
import org.springframework.core.NestedExceptionUtils;
import org.springframework.javapoet.ClassName;
import org.springframework.test.util.ReflectionTestUtils;

import static io.clusterboot.spring.autoconfigure.bucket4j.LimitedMembers.bucket;
import static io.clusterboot.spring.autoconfigure.bucket4j.LimitedMembers.limit;
import static io.clusterboot.spring.autoconfigure.bucket4j.LimitedMembers.limits;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

class ClusterBucket4jAutoConfigurationTests {

	private final ApplicationContextRunner plain = new ApplicationContextRunner()
		.withConfiguration(AutoConfigurations.of(LimitedMembers.CONFIGURATIONS))
		.withInitializer(PatientDefaults::applyTo)
		.withPropertyValues("clusterboot.enabled=false", "clusterboot.port=0");

	private final ApplicationContextRunner enabled = this.plain.withPropertyValues("clusterboot.bucket4j.enabled=true");

	@Test
	void hasNoBeansAndNeedsNoLibraryByDefault() {
		this.plain
			.run((context) -> assertThat(context).doesNotHaveBean(ProxyManager.class).doesNotHaveBean(Buckets.class));
		this.plain.withClassLoader(new FilteredClassLoader("io.github.bucket4j"))
			.run((context) -> assertThat(context).hasNotFailed());
	}

	@Test
	@SuppressWarnings("unchecked")
	void limitsThisProcessWithoutACluster() {
		this.enabled.run((context) -> {
			assertThat(bucket(context, "ann", 3).tryConsume(2)).isTrue();
			AsyncProxyManager<String> async = context.getBean(AsyncProxyManager.class);
			assertThat(async.getProxy("ann", () -> CompletableFuture.completedFuture(limit(3))).tryConsume(2))
				.isCompletedWithValue(false);
			assertThat(async.removeProxy("ann")).isCompleted();
			assertThat(limits(context).getProxyConfiguration("ann")).isEmpty();
		});
	}

	@Test
	void failsIfThePropertyCannotTakeEffect() {
		assertFails(this.enabled.withClassLoader(new FilteredClassLoader("io.github.bucket4j")), "bucket4j_jdk17-core");
		assertFails(this.plain.withPropertyValues("clusterboot.bucket4j.enabled=yes"), "must be true or false");
		assertFails(this.enabled.withBean("redis", ProxyManager.class, () -> new BucketProxies(null, null)),
				"competes with the ProxyManager 'redis'");
		assertFails(this.enabled.withPropertyValues("clusterboot.bucket4j.max-size=32"), "between 64KB and 512MB");
		ApplicationContextRunner member = this.enabled.withPropertyValues("clusterboot.enabled=true");
		assertFails(member.withPropertyValues("clusterboot.messaging.enabled=false"), "clusterboot.messaging.enabled");
		assertFails(member.withPropertyValues("clusterboot.messaging.max-payload-size=8KB"), "at least 256KB");
		assertFails(member.withPropertyValues("clusterboot.messaging.max-outstanding-asks=50"), "at least 10000");
	}

	private static void assertFails(ApplicationContextRunner runner, String reason) {
		runner.run((context) -> assertThat(NestedExceptionUtils.getMostSpecificCause(context.getStartupFailure()))
			.isInstanceOf(InvalidSettingException.class)
			.hasMessageContaining(reason));
	}

	@Test
	void theProxiesHaveRuntimeHints() {
		GenericApplicationContext context = new AnnotationConfigApplicationContext();
		TestPropertyValues.of("clusterboot.enabled=false", "clusterboot.bucket4j.enabled=true").applyTo(context);
		context.registerBean(ClusterBucket4jAutoConfiguration.class);
		GenerationContext generation = new DefaultGenerationContext(
				new ClassNameGenerator(ClassName.get("com.example", "Shop")), new InMemoryGeneratedFiles());
		new ApplicationContextAotGenerator().processAheadOfTime(context, generation);
		for (Class<?> type : List.of(AsyncProxyManager.class, RemoteBucketBuilder.class,
				RemoteAsyncBucketBuilder.class)) {
			assertThat(RuntimeHintsPredicates.proxies().forInterfaces(type)).accepts(generation.getRuntimeHints());
		}
	}

	@Test
	void aChildContextUsesTheBucketsOfItsParent() {
		this.enabled.run((parent) -> this.enabled.withParent(parent)
			.run((child) -> assertThat(limits(child)).isSameAs(limits(parent))));
	}

	@Test
	void takesAnyKeyAndRefusesACommandBeyondTheLimit() {
		this.enabled.run((context) -> {
			assertThat(bucket(context, "k".repeat(255), 1).tryConsume(1)).isTrue();
			for (String key : List.of("", "token".repeat(500), "token".repeat(501))) {
				assertThat(bucket(context, key, 1).tryConsume(1)).isTrue();
				assertThat(bucket(context, key, 1).tryConsume(1)).isFalse();
			}
			ConfigurationBuilder huge = BucketConfiguration.builder();
			for (int i = 0; i < 1000; i++) {
				huge.addLimit(limit(i + 1).getBandwidths()[0]);
			}
			assertThatIllegalArgumentException()
				.isThrownBy(() -> limits(context).getProxy("huge", huge::build).tryConsume(1))
				.withMessageContaining("up to 32768 bytes");
		});
	}

	@Test
	void aBatchOfManyCallersRunsInItsOrder() {
		BucketProxies proxies = new BucketProxies(new Buckets("shop", 1 << 20, new Bucket4jRules(() -> 0),
				new NodeServices(new Watchdog()), Runnable::run), Runnable::run);
		List<RemoteCommand<?>> commands = Collections.nCopies(5000,
				new CreateInitialStateAndExecuteCommand<>(limit(3000), TryConsumeCommand.create(1)));
		CommandResult<MultiResult> batch = ReflectionTestUtils.invokeMethod(proxies, "execute", "key",
				new Request<>(new MultiCommand(commands), Versions.getLatest(), null, null));
		assertThat(batch.getData().getResults()).<Object>map(CommandResult::getData)
			.isEqualTo(IntStream.range(0, 5000).mapToObj((caller) -> caller < 3000).toList());
	}

	@Test
	@ExtendWith(OutputCaptureExtension.class)
	void aFloodOfKeysLocksNoClientOutAndResetsNoUsedLimit(CapturedOutput output) {
		this.enabled.withPropertyValues("clusterboot.bucket4j.max-size=64KB").run((context) -> {
			Bucket old = bucket(context, "old", 3);
			assertThat(old.tryConsume(2)).isTrue();
			assertThat(IntStream.range(0, 2000)).allMatch((i) -> bucket(context, "secret" + i, 3).tryConsume(1));
			assertThat(old.tryConsumeAsMuchAsPossible()).isEqualTo(1);
			assertThat(output).containsOnlyOnce("The memory for rate limits is full").doesNotContain("secret1");

			SimpleMeterRegistry meters = new SimpleMeterRegistry();
			context.getBean("clusterBucketMetrics", MeterBinder.class).bindTo(meters);
			assertThat(meters.get("clusterboot.bucket4j.commands").tag("served", "refused").functionCounter().count())
				.isZero();
			assertThat(meters.get("clusterboot.bucket4j.size").gauge().value()).isBetween(65_000.0, 65_536.0);
			assertThat(meters.get("clusterboot.bucket4j.buckets").gauge().value()).isBetween(150.0, 300.0);
		});
	}

	@Test
	void aMemoryOfEmptierBucketsDeniesNewKeysAndResetsNone() {
		this.enabled.withPropertyValues("clusterboot.bucket4j.max-size=64KB").run((context) -> {
			long admitted = IntStream.range(0, 2000)
				.filter((i) -> bucket(context, "heavy" + i, 3).tryConsume(3))
				.count();
			assertThat(admitted).isBetween(150L, 300L);
			assertThat(bucket(context, "light-user", 3).tryConsumeAndReturnRemaining(1).getNanosToWaitForRefill())
				.isPositive();
			assertThatExceptionOfType(UndeliveredException.class)
				.isThrownBy(() -> bucket(context, "light-user", 3).consumeIgnoringRateLimits(1))
				.withMessageContaining("clusterboot.bucket4j.max-size");
			assertThat(IntStream.range(0, 2000)).noneMatch((i) -> bucket(context, "heavy" + i, 3).tryConsume(1));
		});
	}

	@Test
	void blocksUntilTheBucketHasRefilled() {
		this.enabled.run((context) -> {
			Bucket bucket = limits(context).getProxy("ann",
					() -> BucketConfiguration.builder()
						.addLimit((limit) -> limit.capacity(1).refillGreedy(1, Duration.ofMillis(50)).initialTokens(0))
						.build());
			assertThat(bucket.asBlocking().tryConsume(1, Patience.LIMIT)).isTrue();
		});
	}

}
