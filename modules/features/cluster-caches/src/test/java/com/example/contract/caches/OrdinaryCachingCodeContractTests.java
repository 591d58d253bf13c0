package com.example.contract.caches;

import java.io.IOException;
import java.net.ServerSocket;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;

import javax.cache.configuration.MutableConfiguration;

import com.example.contract.Members;
import com.github.benmanes.caffeine.cache.Caffeine;
import io.clusterboot.InvalidSettingException;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.extension.RegisterExtension;
import reactor.core.publisher.Mono;

import org.springframework.boot.context.event.ApplicationReadyEvent;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.cache.Cache;
import org.springframework.cache.CacheManager;
import org.springframework.cache.annotation.CacheEvict;
import org.springframework.cache.annotation.CachePut;
import org.springframework.cache.annotation.Cacheable;
import org.springframework.cache.caffeine.CaffeineCache;
import org.springframework.cache.caffeine.CaffeineCacheManager;
import org.springframework.cache.concurrent.ConcurrentMapCache;
import org.springframework.cache.concurrent.ConcurrentMapCacheManager;
import org.springframework.cache.interceptor.CacheResolver;
import org.springframework.cache.jcache.JCacheCache;
import org.springframework.cache.transaction.TransactionAwareCacheDecorator;
import org.springframework.context.ApplicationContext;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.AnnotationConfigApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.context.event.EventListener;
import org.springframework.security.acls.domain.AclAuthorizationStrategy;
import org.springframework.security.acls.domain.AclImpl;
import org.springframework.security.acls.domain.ConsoleAuditLogger;
import org.springframework.security.acls.domain.DefaultPermissionGrantingStrategy;
import org.springframework.security.acls.domain.ObjectIdentityImpl;
import org.springframework.security.acls.domain.SpringCacheBasedAclCache;
import org.springframework.security.acls.model.AclCache;
import org.springframework.security.acls.model.MutableAcl;
import org.springframework.security.core.userdetails.User;
import org.springframework.security.core.userdetails.UserCache;
import org.springframework.security.core.userdetails.cache.SpringCacheBasedUserCache;
import org.springframework.transaction.reactive.TransactionalOperator;
import org.springframework.util.function.SingletonSupplier;

import static com.example.contract.caches.Caches.awaitMessages;
import static com.example.contract.caches.Caches.cache;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;
import static org.awaitility.Awaitility.await;

/** Tests code that uses caches in other ways than with the plain annotations. */
@Tag("slow")
@ExtendWith(OutputCaptureExtension.class)
class OrdinaryCachingCodeContractTests {

	private static final Duration TIMEOUT = Duration.ofSeconds(30);

	private static final AclAuthorizationStrategy ANYBODY = (acl, change) -> {
	};

	@RegisterExtension
	final Caches members = new Caches();

	/** The bound is so long that only a message can refresh a value. */
	@Test
	void changesReachTheOtherMemberAtOnce(CapturedOutput output) {
		Consumer<AnnotationConfigApplicationContext> beans = (context) -> {
			context.registerBean(CacheManager.class, () -> Caches.caffeine(false));
			context.register(Prices.class, ReactiveDatabase.class);
			context.registerBean(AclCache.class, () -> acls(cache(context, "acls")));
		};
		String[] properties = { "clusterboot.cache.names=*", "clusterboot.cache.max-staleness=1h" };
		ApplicationContext one = this.members.start(beans, properties);
		ApplicationContext two = this.members.start(beans, properties);
		assertAclsAreWithdrawn(one, two);
		assertReactiveEvictionFollowsItsCommit(one, two);
		assertOverlappingWritesAreNotKept(one);
		cache(one, "later");
		assertThat(output).contains("Evictions reach all members: cache 'later'")
			.doesNotContain("Cannot send a key", "is no bean");
	}

	private static void assertAclsAreWithdrawn(ApplicationContext one, ApplicationContext two) {
		Cache cached = cache(one, "acls");
		AclCache here = one.getBean(AclCache.class);
		AclCache there = two.getBean(AclCache.class);
		MutableAcl contract = acl(1);
		assertThat(there.getFromCache(contract.getObjectIdentity())).isNull();
		there.putInCache(contract);
		// A lookup also stores the parent
		assertThat(here.getFromCache(acl(2).getObjectIdentity())).isNull();
		here.putInCache(acl(2));
		// A transaction-aware manager puts later
		cached.put(acl(3).getObjectIdentity(), acl(3));
		awaitMessages(one, two);
		assertThat(there.getFromCache(contract.getObjectIdentity())).isSameAs(contract);
		here.evictFromCache(contract.getObjectIdentity());
		awaitMessages(one, two);
		assertThat(there.getFromCache(contract.getId())).isNull();
		assertThat(there.getFromCache(contract.getObjectIdentity())).isNull();
	}

	private static void assertReactiveEvictionFollowsItsCommit(ApplicationContext one, ApplicationContext two) {
		ReactiveDatabase database = one.getBean(ReactiveDatabase.class);
		CompletableFuture<?> change = TransactionalOperator.create(database)
			.transactional(Mono.defer(() -> one.getBean(Prices.class).changeLater("a")))
			.toFuture();
		awaitMessages(one, two);
		assertThat(two.getBean(Prices.class).get("a", 1)).isOne();
		database.commit.complete(null);
		change.join();
		awaitMessages(one, two);
		assertThat(two.getBean(Prices.class).get("a", 2)).isEqualTo(2);
	}

	private static void assertOverlappingWritesAreNotKept(ApplicationContext member) {
		Prices prices = member.getBean(Prices.class);
		prices.put("b", 1, () -> prices.put("b", 2, () -> {
		}));
		assertThat(prices.get("b", 3)).isEqualTo(3);
	}

	@Test
	void writesThatLookLikeLoadsOrSendNothingKeepTheBound(CapturedOutput output) {
		Consumer<AnnotationConfigApplicationContext> beans = (context) -> {
			context.registerBean(CacheManager.class, () -> new ConcurrentMapCacheManager());
			context.register(KeptPrices.class);
		};
		ApplicationContext one = this.members.start(beans, "clusterboot.cache.names=kept,users,acls,stock,offers",
				"clusterboot.cache.max-staleness=2s");
		ApplicationContext two = this.members.start(beans, "clusterboot.cache.names=kept,users,acls",
				"clusterboot.cache.max-staleness=2s");
		UserCache here = new SpringCacheBasedUserCache(cache(one, "users"));
		UserCache there = new SpringCacheBasedUserCache(cache(two, "users"));
		assertThat(there.getUserFromCache("bob")).isNull();
		there.putUserInCache(User.withUsername("bob").password("old").build());
		assertThat(here.getUserFromCache("bob")).as("a failed login").isNull();
		here.putUserInCache(User.withUsername("bob").password("new").build());
		assertThat(two.getBean(KeptPrices.class).get("a", 1)).isOne();
		assertThat(one.getBean(KeptPrices.class).get("a", null)).isNull();
		one.getBean(KeptPrices.class).put("a", 2);
		cache(one, "stock").get("a", () -> 1);
		cache(two, "stock").evict("a");
		AclCache acls = acls(cache(two, "acls"));
		assertThat(acls.getFromCache(acl(1).getObjectIdentity())).isNull();
		acls.putInCache(acl(1));
		acls(cache(one, "acls")).evictFromCache(acl(1).getObjectIdentity());
		cache(one, "acme:offers").evict("a");
		await().atMost(TIMEOUT).untilAsserted(() -> {
			assertThat(there.getUserFromCache("bob")).isNull();
			assertThat(two.getBean(KeptPrices.class).get("a", 2)).isEqualTo(2);
			assertThat(cache(one, "stock").get("a")).isNull();
			assertThat(output).contains("Another member does not list a cache: 'stock'");
			assertThat(acls.getFromCache(acl(1).getObjectIdentity())).isNull();
		});
		cache(one, "stock").get("later", () -> 1);
		await().atMost(TIMEOUT).until(() -> cache(one, "stock").get("later") == null);
		assertThat(output).contains("Its AclCache is no bean");
		assertThat(output).contains("Listed cache is not the one in use: 'offers'", "asks for 'acme:offers'");
	}

	@Test
	void managerThatNeedsATenantStartsAndIsCovered(CapturedOutput output) {
		ThreadLocal<String> tenant = new ThreadLocal<>();
		Consumer<AnnotationConfigApplicationContext> beans = (context) -> context.registerBean(CacheManager.class,
				() -> new TenantCaches(tenant));
		ApplicationContext one = this.members.start(beans, "clusterboot.cache.max-staleness=1h");
		ApplicationContext two = this.members.start(beans, "clusterboot.cache.max-staleness=1h");
		assertThat(output).contains("Cannot check clusterboot.cache.names at the start");
		tenant.set("acme");
		cache(two, "prices").get("a", () -> 1);
		cache(one, "prices").evict("a");
		await().pollInSameThread().atMost(TIMEOUT).until(() -> cache(two, "prices").get("a") == null);
	}

	@Test
	void keyOfAnotherVersionClears() {
		Consumer<AnnotationConfigApplicationContext> beans = (context) -> context
			.registerBean(ConcurrentMapCacheManager.class);
		ApplicationContext one = this.members.start(beans, "clusterboot.app-version=1");
		ApplicationContext two = this.members.start(beans, "clusterboot.app-version=2");
		cache(two, "prices").get(7L, () -> 1);
		cache(one, "prices").evict("v2:7");
		await().atMost(TIMEOUT).until(() -> cache(two, "prices").get(7L) == null);
	}

	static class TenantCaches extends ConcurrentMapCacheManager {

		private final ThreadLocal<String> tenant;

		TenantCaches(ThreadLocal<String> tenant) {
			this.tenant = tenant;
		}

		@Override
		public Cache getCache(String name) {
			return super.getCache(Objects.requireNonNull(this.tenant.get(), "no tenant") + ":" + name);
		}

	}

	@Test
	void cacheBeanSendsItsEvictionsAndAnUnsupportedCacheIsRefusedOnItsFirstUse() {
		Consumer<AnnotationConfigApplicationContext> beans = (context) -> {
			context.registerBean(CaffeineCache.class, () -> new CaffeineCache("prices", Caffeine.newBuilder().build()));
			context.registerBean(CaffeineCacheManager.class, () -> {
				CaffeineCacheManager manager = new CaffeineCacheManager();
				manager.registerCustomCache("prices", context.getBean(CaffeineCache.class).getNativeCache());
				return manager;
			});
		};
		ApplicationContext one = this.members.start(beans, Caches.ALL, Caches.LONG_BOUND);
		ApplicationContext two = this.members.start(beans, Caches.ALL, Caches.LONG_BOUND);
		cache(two, "prices").get("a", () -> 1);
		one.getBean(CaffeineCache.class).evict("a");
		awaitMessages(one, two);
		assertThat(cache(two, "prices").get("a", () -> 2)).isEqualTo(2);
		cache(one, "prices").get("a", () -> 2);
		awaitMessages(two, one);
		awaitMessages(one, two);
		assertThat(List.of(one, two)).allMatch((member) -> cache(member, "prices").get("a") != null);

		one.getBean(CaffeineCacheManager.class)
			.registerCustomCache("loading", Caffeine.newBuilder().build((key) -> key));
		assertThatExceptionOfType(InvalidSettingException.class).isThrownBy(() -> cache(one, "loading"))
			.withMessageContainingAll("the cache 'loading' is a LoadingCache", "replace '*'");
	}

	@Test
	void cachesKeepTheirClassesAndSendNativeChanges(CapturedOutput output) {
		ApplicationContext other = this.members.start(Caches.with(), Caches.LONG_BOUND);
		ApplicationContext member = this.members.start((beans) -> {
			beans.registerBean("caffeine", CacheManager.class, () -> Caches.caffeine(true),
					(bean) -> bean.setPrimary(true));
			beans.registerBean("simple", CacheManager.class, () -> new ConcurrentMapCacheManager());
			beans.registerBean("jcache", CacheManager.class, () -> Caches.jcache(new MutableConfiguration<>()));
		}, "clusterboot.cache.names=pri*", Caches.LONG_BOUND);
		Map<String, CacheManager> managers = member.getBeansOfType(CacheManager.class);
		CaffeineCache caffeine = (CaffeineCache) managers.get("caffeine").getCache("prices");
		ConcurrentMapCache simple = (ConcurrentMapCache) managers.get("simple").getCache("prices");
		JCacheCache jcache = (JCacheCache) ((TransactionAwareCacheDecorator) managers.get("jcache").getCache("prices"))
			.getTargetCache();
		List<Cache> caches = List.of(caffeine, simple, jcache);
		caches.forEach((cache) -> cache.get("a", () -> 1));
		assertThat(survivorsOf(member, other, () -> {
			assertThat(caffeine.getNativeCache().estimatedSize()).isOne();
			assertThat(caffeine.getNativeCache().asMap().size()).isOne();
			assertThat(caffeine.getAsyncCache().getIfPresent("a")).isCompletedWithValue(1);
		})).containsExactly("a", "b");
		assertThat(output).doesNotContain("follows a hit");
		if (simple.get("a") != null) {
			simple.evict("a");
		}
		assertThat(output).contains("An eviction follows a hit of its key: cache 'prices'");
		caches.forEach((cache) -> cache.get("a", () -> 1));
		assertThat(survivorsOf(member, other, () -> caffeine.getNativeCache().asMap().keySet().removeIf("a"::equals)))
			.isEmpty();
		assertThat(survivorsOf(member, other,
				() -> ((ConcurrentHashMap<Object, Object>) simple.getNativeCache()).keySet().removeIf("a"::equals)))
			.isEmpty();
		assertThat(survivorsOf(member, other, () -> jcache.getNativeCache().remove("a"))).containsExactly("b");
		assertThat(caches).allMatch((cache) -> cache.get("a") == null);
	}

	/** Returns the keys that a reader still has after a writer has done something. */
	private static List<String> survivorsOf(ApplicationContext writer, ApplicationContext reader, Runnable action) {
		List<String> keys = List.of("a", "b");
		awaitMessages(writer, reader);
		keys.forEach((key) -> cache(reader, "prices").get(key, () -> 1));
		action.run();
		awaitMessages(writer, reader);
		return keys.stream().filter((key) -> cache(reader, "prices").get(key) != null).toList();
	}

	/** The seed node answers only when the start has stopped waiting for it. */
	@Test
	void valuesThatAStartingMemberLoadsStay() throws IOException {
		int seed;
		try (ServerSocket free = new ServerSocket(0)) {
			seed = free.getLocalPort();
		}
		CompletableFuture<Void> warmingUp = new CompletableFuture<>();
		// Only the main thread finds a main class, and with it a default version
		String version = "clusterboot.app-version=1";
		CompletableFuture<ApplicationContext> first = warmingUp
			.thenApplyAsync((now) -> this.members.start((beans) -> beans.registerBean(ConcurrentMapCacheManager.class),
					"clusterboot.port=" + seed, version));
		try (ConfigurableApplicationContext second = new Members().startWithoutWaiting((beans) -> {
			beans.register(Caches.Enabled.class, ConcurrentMapCacheManager.class);
			beans.registerBean(WarmUp.class, () -> new WarmUp(warmingUp));
		}, "clusterboot.cache.names=prices", "clusterboot.cache.max-staleness=4s",
				"clusterboot.seed-nodes=127.0.0.1:" + seed, version)) {
			// The repetition of this eviction marks the end of a bound
			Cache cache = cache(second, "prices");
			awaitMessages(first.join(), second);
			cache.get("marker", () -> 1);
			await().atMost(TIMEOUT).until(() -> cache.get("marker") == null);
			assertThat(List.of("loaded", "put")).allMatch((key) -> cache.get(key) != null);
		}
	}

	private static AclCache acls(Cache cache) {
		return new SpringCacheBasedAclCache(cache, new DefaultPermissionGrantingStrategy(new ConsoleAuditLogger()),
				ANYBODY);
	}

	private static MutableAcl acl(long id) {
		return new AclImpl(new ObjectIdentityImpl("Document", id), id, ANYBODY, new ConsoleAuditLogger());
	}

	static class Prices {

		@Cacheable(cacheNames = "prices", key = "#key")
		public int get(String key, int inDatabase) {
			return inDatabase;
		}

		@CachePut(cacheNames = "prices", key = "#key")
		public int put(String key, int price, Runnable afterWrite) {
			afterWrite.run();
			return price;
		}

		@CacheEvict("prices")
		public Mono<String> changeLater(String key) {
			return Mono.just(key);
		}

	}

	static class KeptPrices {

		@Bean
		static CacheResolver keeping(CacheManager manager) {
			SingletonSupplier<List<Cache>> kept = SingletonSupplier.of(() -> List.of(manager.getCache("kept")));
			return (operation) -> kept.obtain();
		}

		@Cacheable(cacheResolver = "keeping", key = "#key", unless = "#result == null")
		public Integer get(String key, Integer inDatabase) {
			return inDatabase;
		}

		@CachePut(cacheResolver = "keeping", key = "#key")
		public int put(String key, int price) {
			return price;
		}

	}

	record WarmUp(CompletableFuture<Void> began) {

		@EventListener
		void load(ApplicationReadyEvent event) {
			this.began.complete(null);
			Cache cache = cache(event.getApplicationContext(), "prices");
			cache.clear();
			cache.get("loaded", () -> 1);
			cache.put("put", 1);
		}

	}

}
