package io.clusterboot.spring;

import java.lang.annotation.Documented;
import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/**
 * Adds a client bean for each of the given {@link ClusterExchange @ClusterExchange}
 * interfaces. Use this annotation on a configuration class. Without attributes, Cluster
 * Boot searches the package of that class and its subpackages.
 * <p>
 * On a member that also has an implementation of the interface, the client is the primary
 * bean. Code that injects the interface therefore gets the client, whose calls can go to
 * any member. If messaging is disabled, no clients are created.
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
