package io.clusterboot.spring;

import java.lang.annotation.Documented;
import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/**
 * Adds a client bean for each of the given {@link ClusterExchange @ClusterExchange}
 * interfaces. Use it on a configuration class. Without attributes, it searches the
 * package of that class and all packages below it.
 * <p>
 * On a member that serves the interface itself, the client is the primary bean, so its
 * calls go to any member as well. If messaging is disabled, no clients are created.
 */
@Documented
@Retention(RetentionPolicy.RUNTIME)
@Target(ElementType.TYPE)
public @interface ImportClusterServices {

	/**
	 * The interfaces to create clients for.
	 * @return interfaces with {@link ClusterExchange @ClusterExchange}
	 */
	Class<?>[] value() default {};

	/**
	 * The packages to search for interfaces.
	 * @return names of packages
	 */
	String[] basePackages() default {};

}
