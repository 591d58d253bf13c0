package io.clusterboot.spring.autoconfigure.report;

import java.lang.reflect.Proxy;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;

import com.github.benmanes.caffeine.cache.Caffeine;
import io.clusterboot.InvalidSettingException;
import io.clusterboot.internal.spring.report.ReplicaReport;
import io.clusterboot.internal.spring.report.ReplicaReport.Group;
import io.clusterboot.internal.spring.report.ReplicaReporter;
import io.clusterboot.spring.OnOneMember;
import io.clusterboot.spring.autoconfigure.ClusterAutoConfiguration;
import io.clusterboot.spring.autoconfigure.bucket4j.ClusterBucket4jAutoConfiguration;
import io.clusterboot.spring.autoconfigure.cache.ClusterCacheAutoConfiguration;
import io.clusterboot.spring.autoconfigure.messaging.ClusterMessagingAutoConfiguration;
import io.clusterboot.spring.autoconfigure.ownership.ClusterOwnershipAutoConfiguration;
import io.clusterboot.spring.autoconfigure.shedlock.ClusterShedLockAutoConfiguration;
import io.clusterboot.spring.autoconfigure.topics.ClusterTopicsAutoConfiguration;
import io.github.bucket4j.Bucket;
import io.github.bucket4j.caffeine.Bucket4jCaffeine;
import io.github.bucket4j.distributed.proxy.AsyncProxyManager;
import io.github.resilience4j.ratelimiter.RateLimiter;
import io.github.resilience4j.ratelimiter.RateLimiterRegistry;
import net.javacrumbs.shedlock.spring.annotation.EnableSchedulerLock;
import net.javacrumbs.shedlock.spring.annotation.SchedulerLock;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import org.springframework.beans.factory.FactoryBean;
import org.springframework.beans.factory.config.BeanDefinitionCustomizer;
import org.springframework.boot.LazyInitializationBeanFactoryPostProcessor;
import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.autoconfigure.ssl.SslAutoConfiguration;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.cache.CacheManager;
import org.springframework.cache.annotation.Cacheable;
import org.springframework.cache.annotation.EnableCaching;
import org.springframework.cache.caffeine.CaffeineCacheManager;
import org.springframework.cache.concurrent.ConcurrentMapCacheManager;
import org.springframework.cache.support.NoOpCacheManager;
import org.springframework.context.ApplicationContext;
import org.springframework.context.SmartLifecycle;
import org.springframework.context.support.GenericApplicationContext;
import org.springframework.data.example.SharedCaches;
import org.springframework.scheduling.annotation.Async;
import org.springframework.scheduling.annotation.EnableScheduling;
import org.springframework.scheduling.annotation.Scheduled;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests the checks of the replica report that need no web application, and its
 * properties.
 */
class ReplicaChecksTests {

	static final AutoConfigurations CLUSTER = AutoConfigurations.of(SslAutoConfiguration.class,
			ClusterAutoConfiguration.class, ClusterMessagingAutoConfiguration.class,
			ClusterTopicsAutoConfiguration.class, ClusterOwnershipAutoConfiguration.class,
			ClusterCacheAutoConfiguration.class, ReplicaReportAutoConfiguration.class);

	private static final String JOB = "job:" + Jobs.class.getName() + ".";

	private static final String NEVER = "0 0 2 29 2 *";

	private final ApplicationContextRunner runner = new ApplicationContextRunner().withConfiguration(CLUSTER)
		.withPropertyValues("clusterboot.port=0");

	private final ApplicationContextRunner caching = this.runner.withBean(Prices.class)
		.withBean("local", CaffeineCacheManager.class, CaffeineCacheManager::new, (bean) -> bean.setPrimary(true))
		.withBean("none", NoOpCacheManager.class);

	static ReplicaReport report(ApplicationContext context) {
		return context.getBean(ReplicaReporter.class).report();
	}

	static List<String> openIds(ApplicationContext context) {
		return report(context).open().stream().flatMap((group) -> group.ids().stream()).toList();
	}

	static String remedy(ApplicationContext context, String id) {
		return report(context).open()
			.stream()
			.filter((group) -> group.ids().contains(id))
			.map(Group::remedy)
			.findFirst()
			.orElseThrow();
	}

	@Test
	void namesScheduledMethodsWithoutAGuard() {
		ApplicationContextRunner jobs = this.runner.withBean(Jobs.class)
			.withBean(GuardedJobs.class)
			.withBean(SharedCaches.class);
		jobs.run((context) -> {
			assertThat(openIds(context)).containsOnly(JOB + "plain", JOB + "inBackground", JOB + "locked");
			assertThat(remedy(context, JOB + "plain")).startsWith("Add `@OnOneMember(\"plain\")`");
			assertThat(remedy(context, JOB + "inBackground")).startsWith("Remove @Async");
			assertThat(remedy(context, JOB + "locked")).contains("@EnableSchedulerLock");
		});
		jobs.withBean(Locking.class)
			.withConfiguration(AutoConfigurations.of(ClusterShedLockAutoConfiguration.class))
			.run((context) -> assertThat(openIds(context)).containsOnly(JOB + "plain", JOB + "inBackground"));
	}

	@Test
	@Tag("slow")
	@Tag("patient")
	void oneLineMendsAllCachesThatAreNotAccepted() {
		this.caching
			.withPropertyValues("clusterboot.cache.names=stock",
					"clusterboot.replica-report.accepted=cache:coun*,cache:tpyo")
			.run((context) -> {
				CacheManager manager = context.getBean(CacheManager.class);
				assertThat(openIds(context)).containsExactly("cache:prices");
				assertThat(manager.getCacheNames()).doesNotContain("prices");
				List.of("countries", "eu,us").forEach(manager::getCache);
				context.getBean(NoOpCacheManager.class).getCache("nothing");
				assertThat(openIds(context)).containsExactly("cache:eu,us", "cache:prices");
				assertThat(remedy(context, "cache:prices"))
					.isEqualTo("Set `clusterboot.cache.names=stock,eu*us,prices`");
				assertThat(report(context).accepted()).containsExactly("cache:countries");
				assertThat(report(context).unmatched()).containsExactly("cache:tpyo");
			});
		this.caching.withPropertyValues("clusterboot.cache.names=stock,eu*us,prices").run((context) -> {
			context.getBean(CacheManager.class).getCache("eu,us");
			assertThat(openIds(context)).isEmpty();
		});
	}

	@Test
	@Tag("slow")
	@Tag("patient")
	void manyCachesGetAPatternAndOneThatCannotBeCoveredGetsItsReason() {
		this.caching.run((context) -> {
			CaffeineCacheManager manager = context.getBean(CaffeineCacheManager.class);
			manager.registerCustomCache("loading", Caffeine.newBuilder().build((key) -> key));
			IntStream.range(0, 10_000).forEach((tenant) -> manager.getCache(tenant + "\n:prices"));
			assertThat(remedy(context, "cache:prices")).isEqualTo("Set `clusterboot.cache.names=*`");
			assertThat(remedy(context, "cache:loading")).contains("Remove the CacheLoader");
			assertThat(report(context).describe()).hasLineCount(2).contains("and 9951 more");
		});
	}

	@Test
	@Tag("slow")
	@Tag("patient")
	void namesACacheThatAPatternMatchesAndCannotCover() {
		this.caching.withBean(FinalCaches.class).withPropertyValues("clusterboot.cache.names=*").run((context) -> {
			context.getBean(CaffeineCacheManager.class)
				.registerCustomCache("loading", Caffeine.newBuilder().build((key) -> key));
			context.getBean(FinalCaches.class).getCache("stock");
			context.getBean(Prices.class).price();
			assertThat(openIds(context)).containsOnly("cache:loading", "cache:stock");
			assertThat(remedy(context, "cache:stock")).contains("FinalCaches is final");
		});
	}

	@Test
	@Tag("slow")
	@Tag("patient")
	void namesLocalRateLimiters() {
		RateLimiterRegistry registry = RateLimiterRegistry.ofDefaults();
		this.runner.withBean(RateLimiterRegistry.class, () -> registry)
			.withBean("mails", RateLimiter.class, () -> registry.rateLimiter("mail"))
			.withBean("logins", Bucket.class,
					() -> Bucket.builder()
						.addLimit((limit) -> limit.capacity(1).refillGreedy(1, Duration.ofSeconds(1)))
						.build())
			.run((context) -> {
				assertThat(openIds(context)).containsExactly("rate-limit:logins", "rate-limit:mails");
				registry.rateLimiter("search");
				assertThat(openIds(context)).contains("rate-limit:search").hasSize(3);
			});
	}

	@Test
	@Tag("slow")
	@Tag("patient")
	void namesTheLocalStoreOfAGateway() {
		this.runner
			.withBean("store", AsyncProxyManager.class,
					() -> Bucket4jCaffeine.<String>builderFor(Caffeine.newBuilder().maximumSize(10)).build().asAsync())
			.run((context) -> assertThat(openIds(context)).containsExactly("rate-limit:store"));
		this.runner.withConfiguration(AutoConfigurations.of(ClusterBucket4jAutoConfiguration.class))
			.withPropertyValues("clusterboot.bucket4j.enabled=true")
			.run((context) -> assertThat(openIds(context)).isEmpty());
	}

	@Test
	@Tag("slow")
	@Tag("patient")
	void createsNoBeanAndReportsACheckThatFails() {
		BeanDefinitionCustomizer lazy = (bean) -> bean.setLazyInit(true);
		this.caching.withBean("lazy", CacheManager.class, ConcurrentMapCacheManager::new, lazy)
			.withBean(RateLimiterRegistry.class, ReplicaChecksTests::brokenRegistry)
			.run((context) -> {
				ReplicaReporter reporter = context.getBean(ReplicaReporter.class);
				// Added late, because any lookup by type would create it
				AtomicInteger factories = new AtomicInteger();
				((GenericApplicationContext) context.getSourceApplicationContext()).registerBean("factory",
						Factory.class, () -> {
							factories.incrementAndGet();
							return new Factory<>();
						});
				String[] before = context.getBeanFactory().getSingletonNames();
				assertThat(reporter.report().describe()).contains("cache:prices", "check:RateLimitCheck",
						"IllegalStateException: broken");
				assertThat(context.getBeanFactory().getSingletonNames()).isEqualTo(before).doesNotContain("lazy");
				assertThat(factories).hasValue(0);
			});
	}

	private static RateLimiterRegistry brokenRegistry() {
		return (RateLimiterRegistry) Proxy.newProxyInstance(ReplicaChecksTests.class.getClassLoader(),
				new Class<?>[] { RateLimiterRegistry.class }, (proxy, method, arguments) -> {
					if (method.getName().equals("getAllRateLimiters")) {
						throw new IllegalStateException("broken");
					}
					return method.invoke("registry", arguments);
				});
	}

	@Test
	@Tag("slow")
	@Tag("patient")
	void strictReportFailsALazyContextBeforeAnythingStarts() {
		Consumer consumer = new Consumer();
		ApplicationContextRunner strict = this.caching.withBean(Jobs.class)
			.withBean(Consumer.class, () -> consumer)
			.withInitializer(
					(context) -> context.addBeanFactoryPostProcessor(new LazyInitializationBeanFactoryPostProcessor()))
			.withPropertyValues("clusterboot.replica-report.strict=true");
		strict.run((context) -> {
			assertThat(context).getFailure()
				.rootCause()
				.isInstanceOf(InvalidSettingException.class)
				.hasMessageContainingAll("clusterboot.replica-report.accepted", "cache:prices",
						"clusterboot.cache.names=prices");
			assertThat(consumer.starts).hasValue(0);
		});
		strict.withPropertyValues("clusterboot.cache.names=prices", "clusterboot.replica-report.accepted=job:*")
			.run((context) -> assertThat(consumer.starts).hasValue(1));
	}

	@EnableScheduling
	static class Jobs {

		@Scheduled(cron = NEVER)
		void plain() {
		}

		@Async
		@Scheduled(cron = NEVER)
		void inBackground() {
		}

		@Scheduled(cron = "${unset:-}")
		void disabled() {
		}

		@OnOneMember("guarded")
		@Scheduled(cron = NEVER)
		void guarded() {
		}

		@SchedulerLock(name = "locked")
		@Scheduled(cron = NEVER)
		void locked() {
		}

	}

	@OnOneMember("guarded-jobs")
	static class GuardedJobs {

		@Scheduled(cron = NEVER)
		void run() {
		}

	}

	@EnableSchedulerLock(defaultLockAtMostFor = "10m")
	static class Locking {

	}

	@EnableCaching
	static class Prices {

		@Cacheable("prices")
		public int price() {
			return 1;
		}

		@Cacheable(cacheNames = "uncached", cacheManager = "none")
		public int uncached() {
			return 1;
		}

	}

	static final class FinalCaches extends ConcurrentMapCacheManager {

	}

	/** Only an instance can tell the type of its product. */
	static class Factory<T> implements FactoryBean<T> {

		@Override
		public T getObject() {
			throw new AssertionError("created");
		}

		@Override
		public Class<?> getObjectType() {
			return Runnable.class;
		}

	}

	static class Consumer implements SmartLifecycle {

		final AtomicInteger starts = new AtomicInteger();

		@Override
		public void start() {
			this.starts.incrementAndGet();
		}

		@Override
		public void stop() {
		}

		@Override
		public boolean isRunning() {
			return false;
		}

		@Override
		public int getPhase() {
			return -1000;
		}

	}

}
