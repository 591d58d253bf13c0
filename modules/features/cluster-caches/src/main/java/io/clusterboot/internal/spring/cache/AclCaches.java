package io.clusterboot.internal.spring.cache;

import io.clusterboot.internal.spring.report.Inspection;
import org.aopalliance.intercept.MethodInterceptor;
import org.jspecify.annotations.Nullable;

/**
 * Spring Security's cache of ACLs. It stores parents that it has not looked up, so all
 * its puts are loads. It skips the eviction of an ACL that this member lacks, so a miss
 * during an eviction clears the cache.
 */
final class AclCaches {

	private static final String PACKAGE = "org.springframework.security.acls.";

	private static final ThreadLocal<@Nullable Boolean> EVICTS = new ThreadLocal<>();

	private AclCaches() {
	}

	/** Returns whether a key or a value belongs to an ACL. */
	static boolean isOfAcls(Object object) {
		return object.getClass().getName().startsWith(PACKAGE);
	}

	static boolean isEvicting() {
		return EVICTS.get() != null;
	}

	static boolean canObserve(Class<?> type) {
		return Inspection.isA(type, PACKAGE + "domain.SpringCacheBasedAclCache");
	}

	/** Returns the advice for a bean that can be observed. */
	static MethodInterceptor observer() {
		return (call) -> {
			if (!call.getMethod().getName().equals("evictFromCache")) {
				return call.proceed();
			}
			EVICTS.set(true);
			try {
				return call.proceed();
			}
			finally {
				EVICTS.remove();
			}
		};
	}

}
