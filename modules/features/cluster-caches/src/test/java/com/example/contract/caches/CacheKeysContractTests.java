package com.example.contract.caches;

import java.util.List;
import java.util.function.Consumer;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

import com.example.contract.Members;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

import org.springframework.cache.CacheManager;
import org.springframework.cache.annotation.Cacheable;
import org.springframework.cache.interceptor.CacheResolver;
import org.springframework.cache.interceptor.KeyGenerator;
import org.springframework.cache.interceptor.NamedCacheResolver;
import org.springframework.cache.interceptor.SimpleKey;
import org.springframework.context.ApplicationContext;
import org.springframework.context.annotation.AnnotationConfigApplicationContext;
import org.springframework.context.annotation.Bean;

import static com.example.contract.caches.Caches.awaitBound;
import static com.example.contract.caches.Caches.cache;
import static org.assertj.core.api.Assertions.assertThat;

/** Members with one version build the keys of a cache in different ways. */
@Tag("slow")
class CacheKeysContractTests {

	@RegisterExtension
	final Caches members = new Caches();

	@Test
	void evictionsReachOtherKeysAndSpareMembersThatOnlyUseOtherMethods() {
		ApplicationContext writer = start(Caches.with(Former.class, Orders.class, Invoices.class),
				"spring.profiles.active=worker");
		ApplicationContext release = start(Caches.with(Next.class), "spring.profiles.active=worker");
		ApplicationContext other = start(Caches.with(Next.class), "spring.application.name=reports");
		ApplicationContext assuming = start(Caches.with(Next.class), "spring.profiles.active=worker",
				"clusterboot.cache.assume.same-keys=*");
		ApplicationContext web = start(Caches.with(Orders.class));
		for (ApplicationContext reader : List.of(release, other, assuming)) {
			reader.getBean(Next.class).stock(1, "Oslo", 1);
			reader.getBean(Next.class).title("tea", 1);
		}
		web.getBean(Orders.class).find("unchanged", 1);
		writer.getBean(Orders.class).find("unchanged", 1);
		cache(web, "orders").evict("changed");
		cache(writer, "orders").evict(SimpleKey.EMPTY);
		cache(writer, "orders").evict("changed");
		cache(writer, "stock").evict(1L);
		cache(writer, "titles").evict("tea");
		awaitBound(writer, web);
		Members.await(() -> release.getBean(Next.class).stock(1, "Oslo", 2) == 2);
		Members.await(() -> release.getBean(Next.class).title("tea", 2) == 2);
		Members.await(() -> other.getBean(Next.class).stock(1, "Oslo", 2) == 2);
		assertThat(assuming.getBean(Next.class).stock(1, "Oslo", 2)).isOne();
		assertThat(web.getBean(Orders.class).find("unchanged", 2)).isOne();
		assertThat(writer.getBean(Orders.class).find("unchanged", 2)).isOne();
	}

	@Test
	void evictionsReachKeysWhoseTypeHasChangedInTheCodeThatBuildsThem() {
		ApplicationContext writer = start(generating((id) -> id));
		ApplicationContext reader = start(generating(String::valueOf));
		ApplicationContext assuming = start(generating(String::valueOf), "clusterboot.cache.assume.same-keys=*");
		for (ApplicationContext member : List.of(writer, reader, assuming)) {
			cache(member, "users").get("ann@example.com", () -> 1);
			cache(member, "users").get((member == writer) ? 7L : "7", () -> 1);
			member.getBean(Generated.class).stock(7, 1);
		}

		cache(writer, "users").evict(7L);
		cache(writer, "stock").evict(7L);
		awaitBound(writer, assuming);

		Members.await(() -> cache(reader, "users").get("7", () -> 2) == 2);
		Members.await(() -> reader.getBean(Generated.class).stock(7, 2) == 2);
		assertThat(cache(assuming, "users").get("7", () -> 2)).isOne();
		assertThat(assuming.getBean(Generated.class).stock(7, 2)).isOne();

		cache(writer, "users").evict("bob@example.com");
		awaitBound(writer, reader);
		assertThat(cache(reader, "users").get("7", () -> 3)).isEqualTo(2);
	}

	@Test
	void aCacheThatAResolverNamesLosesItsEntriesOnlyInAnotherRelease() {
		ApplicationContext writer = start(Caches.with(Tenant.class));
		ApplicationContext reader = start(Caches.with(Tenant.class));
		ApplicationContext release = start(Caches.with(NextTenant.class));
		release.getBean(NextTenant.class).find("bob@example.com", 1);
		reader.getBean(Tenant.class).find(7, 1);

		cache(writer, "acme:users").evict(8L);
		cache(writer, "acme:users").evict("bob@example.com");
		awaitBound(writer, reader);

		assertThat(reader.getBean(Tenant.class).find(7, 2)).isOne();
		Members.await(() -> release.getBean(NextTenant.class).find("bob@example.com", 2) == 2);
	}

	private static Consumer<AnnotationConfigApplicationContext> generating(UnaryOperator<Object> keyOfId) {
		KeyGenerator generator = (target, method, arguments) -> keyOfId.apply(arguments[0]);
		return Caches.with(Generated.class)
			.andThen((context) -> context.registerBean("byId", KeyGenerator.class, () -> generator));
	}

	private ApplicationContext start(Consumer<AnnotationConfigApplicationContext> beans, String... more) {
		return this.members.start(beans,
				Stream
					.concat(Stream.of(Caches.ALL, Caches.SHORT_BOUND, "clusterboot.name=acme",
							"spring.application.name=shop"), Stream.of(more))
					.toArray(String[]::new));
	}

	static class Former {

		@Cacheable(cacheNames = "stock", key = "#id")
		public int stock(long id, int inDatabase) {
			return inDatabase;
		}

		@Cacheable(cacheNames = "titles", key = "#item")
		public int title(String item, int inDatabase) {
			return inDatabase;
		}

	}

	static class Next {

		@Cacheable(cacheNames = "stock", key = "{#id, #store}")
		public int stock(long id, String store, int inDatabase) {
			return inDatabase;
		}

		@Cacheable(cacheNames = "titles", key = "'en/' + #item")
		public int title(String item, int inDatabase) {
			return inDatabase;
		}

	}

	static class Generated {

		@Cacheable(cacheNames = "stock", keyGenerator = "byId")
		public int stock(long id, int inDatabase) {
			return inDatabase;
		}

	}

	static class Tenant {

		@Bean
		static CacheResolver ofTenant(CacheManager caches) {
			return new NamedCacheResolver(caches, "acme:users");
		}

		@Cacheable(cacheResolver = "ofTenant", key = "#id")
		public int find(long id, int inDatabase) {
			return inDatabase;
		}

	}

	static class NextTenant {

		@Bean
		static CacheResolver ofTenant(CacheManager caches) {
			return new NamedCacheResolver(caches, "acme:users");
		}

		@Cacheable(cacheResolver = "ofTenant", key = "'user-' + #email")
		public int find(String email, int inDatabase) {
			return inDatabase;
		}

	}

	static class Orders {

		@Cacheable(cacheNames = "orders", key = "#number")
		public int find(String number, int inDatabase) {
			return inDatabase;
		}

	}

	static class Invoices {

		@Cacheable(cacheNames = "orders", key = "#order.trim()")
		public int find(String order, int inDatabase) {
			return inDatabase;
		}

	}

}
