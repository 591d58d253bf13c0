package io.clusterboot.internal.spring.cache;

import java.lang.StackWalker.Option;
import java.lang.StackWalker.StackFrame;
import java.util.List;

import org.springframework.cache.Cache;
import org.springframework.cache.interceptor.AbstractCacheInvoker;
import org.springframework.cache.interceptor.CacheAspectSupport;

/**
 * The code that uses a {@link CacheView}, for a miss or a put. A caller that is not
 * recognized counts as the application, for which the rules assume the least.
 */
enum Caller {

	/** An annotation of Spring, which asks for the cache before it calls its method. */
	ANNOTATION,

	/**
	 * An annotation of JSR-107. Its put asks for the cache only when it has the value.
	 */
	STANDARD_ANNOTATION,

	/**
	 * Spring Security's cache of ACLs, whose puts are loads, also those without a miss.
	 */
	ACL_LOAD,

	/** The same, which skips an eviction if this member does not have the ACL. */
	ACL_EVICTION,

	APPLICATION;

	/** Leaves room for the decorators between a caller and a view. */
	private static final int DEPTH = 24;

	private static final String ACL_CACHE = "org.springframework.security.acls.domain.SpringCacheBasedAclCache";

	private static final StackWalker stack = StackWalker.getInstance(Option.RETAIN_CLASS_REFERENCE);

	static Caller find() {
		List<StackFrame> callers = stack.walk((frames) -> frames.skip(1)
			.limit(DEPTH)
			.dropWhile((frame) -> Cache.class.isAssignableFrom(frame.getDeclaringClass()))
			.limit(3)
			.toList());
		if (callers.size() < 2) {
			return APPLICATION;
		}
		if (callers.get(0).getDeclaringClass() == AbstractCacheInvoker.class) {
			return (callers.get(1).getDeclaringClass().getNestHost() == CacheAspectSupport.class) ? ANNOTATION
					: STANDARD_ANNOTATION;
		}
		if (callers.get(0).getClassName().equals(ACL_CACHE)) {
			return callers.stream().anyMatch((frame) -> frame.getMethodName().equals("evictFromCache")) ? ACL_EVICTION
					: ACL_LOAD;
		}
		return APPLICATION;
	}

}
