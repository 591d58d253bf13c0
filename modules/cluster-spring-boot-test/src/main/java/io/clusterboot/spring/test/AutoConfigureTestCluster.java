package io.clusterboot.spring.test;

import java.lang.annotation.Documented;
import java.lang.annotation.ElementType;
import java.lang.annotation.Inherited;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/**
 * Starts the application of a {@code @SpringBootTest} several times in this JVM, as the
 * members of one cluster, and any {@linkplain #applications other applications}. The test
 * can inject a {@link TestCluster} to crash, pause and separate members.
 *
 * <p>
 * One member is the application context of the test itself. Before each test method, the
 * members that a test has added are gone. All others run again and are UP, their shared
 * rate limits are reset, and their entities are passivated. Entities that are always on
 * start again 1 s later.
 */
@Target(ElementType.TYPE)
@Retention(RetentionPolicy.RUNTIME)
@Documented
@Inherited
public @interface AutoConfigureTestCluster {

	/**
	 * The number of members that run the application of the test, including the one of
	 * the test itself.
	 * @return at least 1
	 */
	int members() default 3;

	/**
	 * Further applications in the cluster. They start in this order, before the
	 * application of the test.
	 * @return the applications, whose members count in addition to {@link #members}
	 */
	TestApplication[] applications() default {};

}
