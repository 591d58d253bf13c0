package com.example.contract.caches;

import java.util.UUID;
import java.util.function.Consumer;
import java.util.stream.Stream;

import javax.cache.configuration.MutableConfiguration;

import com.example.contract.Members;
import com.github.benmanes.caffeine.jcache.spi.CaffeineCachingProvider;
import org.junit.jupiter.api.extension.AfterEachCallback;
import org.junit.jupiter.api.extension.ExtensionContext;

import org.springframework.cache.Cache;
import org.springframework.cache.CacheManager;
import org.springframework.cache.annotation.EnableCaching;
import org.springframework.cache.caffeine.CaffeineCacheManager;
import org.springframework.cache.jcache.JCacheCacheManager;
import org.springframework.context.ApplicationContext;
import org.springframework.context.annotation.AnnotationConfigApplicationContext;

/** Members that share the cache {@code prices}, unless a test lists others. */
public final class Caches implements AfterEachCallback {

	/** Only a message can refresh a value. */
	static final String LONG_BOUND = "clusterboot.cache.max-staleness=1h";

	static final String SHORT_BOUND = "clusterboot.cache.max-staleness=4s";

	static final String ALL = "clusterboot.cache.names=*";

	private final Members members = new Members();

	public static JCacheCacheManager jcache(MutableConfiguration<Object, Object> configuration) {
		javax.cache.CacheManager provider = new CaffeineCachingProvider().getCacheManager();
		provider.createCache("prices", configuration);
		JCacheCacheManager manager = new JCacheCacheManager(provider);
		manager.setTransactionAware(true);
		return manager;
	}

	public static CaffeineCacheManager caffeine(boolean async) {
		CaffeineCacheManager manager = new CaffeineCacheManager();
		manager.setCacheSpecification("maximumSize=100000,recordStats");
		manager.setAsyncCacheMode(async);
		return manager;
	}

	ApplicationContext start(Consumer<AnnotationConfigApplicationContext> beans, String... properties) {
		return this.members.start(beans.andThen((member) -> member.register(Enabled.class)),
				Stream.concat(Stream.of("clusterboot.cache.names=prices"), Stream.of(properties))
					.toArray(String[]::new));
	}

	/** Returns some beans, and a manager of Caffeine. */
	static Consumer<AnnotationConfigApplicationContext> with(Class<?>... beans) {
		return (member) -> {
			member.registerBean(CacheManager.class, () -> caffeine(true));
			Stream.of(beans).forEach(member::register);
		};
	}

	static Cache cache(ApplicationContext member, String name) {
		return member.getBean(CacheManager.class).getCache(name);
	}

	/** Returns when a member has handled the earlier messages of another. */
	static void awaitMessages(ApplicationContext from, ApplicationContext to) {
		awaitEviction(from, to, "marker");
	}

	/** Returns when it has also repeated them, at the end of the bound. */
	static void awaitBound(ApplicationContext from, ApplicationContext to) {
		String marker = UUID.randomUUID().toString();
		awaitEviction(from, to, marker);
		cache(to, "prices").get(marker, () -> 1);
		Members.await(() -> cache(to, "prices").get(marker) == null);
	}

	private static void awaitEviction(ApplicationContext from, ApplicationContext to, Object marker) {
		cache(to, "prices").get(marker, () -> 1);
		cache(from, "prices").evict(marker);
		Members.await(() -> cache(to, "prices").get(marker) == null);
	}

	@Override
	public void afterEach(ExtensionContext context) {
		this.members.close();
	}

	@EnableCaching
	static class Enabled {

	}

}
