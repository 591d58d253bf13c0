package io.clusterboot.spring;

import java.lang.annotation.Documented;
import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/**
 * Marks the parameter of a {@link ClusterExchange @ClusterExchange} method that is the
 * routing key. With {@link io.clusterboot.routing.RoutingStrategy#CONSISTENT_HASH
 * CONSISTENT_HASH}, all calls with the same routing key go to the same member.
 */
@Documented
@Retention(RetentionPolicy.RUNTIME)
@Target(ElementType.PARAMETER)
public @interface RoutingKey {

}
