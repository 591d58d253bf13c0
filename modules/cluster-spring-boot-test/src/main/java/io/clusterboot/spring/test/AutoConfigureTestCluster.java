package io.clusterboot.spring.test;

import java.lang.annotation.Documented;
import java.lang.annotation.ElementType;
import java.lang.annotation.Inherited;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/**
 * Starts the application of a {@code @SpringBootTest} several times in this JVM, as the
 * members of one cluster. The test can inject a {@link TestCluster} to crash, pause and
 * separate members.
 *
 * <p>
 * One member is the application context of the test itself. Before each test method, all
 * members run again and are UP, their shared rate limits are reset, and their entities
 * are passivated. Entities that are always on start again 1 s later.
 */
@Target(ElementType.TYPE)
@Retention(RetentionPolicy.RUNTIME)
@Documented
@Inherited
public @interface AutoConfigureTestCluster {

	/**
	 * The number of members, including the one of the test itself.
	 * @return at least 1
	 */
	int members() default 3;

}
