package io.clusterboot.spring.test;

import java.lang.annotation.Documented;
import java.lang.annotation.ElementType;
import java.lang.annotation.Inherited;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/**
 * Starts the application of a {@code @SpringBootTest} several times in this JVM, as the
 * members of one cluster. The annotation can also start {@linkplain #applications other
 * applications} in that cluster. The test can inject a {@link TestCluster} to crash,
 * pause and separate members.
 * <p>
 * One member is the test's own application context. Before each test method, the members
 * that an earlier test has added are removed, and all other members are running and UP
 * again. The shared rate limits are reset, and the entities are passivated. Entities that
 * are always on start again 1 s later.
 */
@Target(ElementType.TYPE)
@Retention(RetentionPolicy.RUNTIME)
@Documented
@Inherited
public @interface AutoConfigureTestCluster {

	/**
	 * The number of members that run the test's application, including the test's own
	 * application context.
	 * @return at least 1
	 */
	int members() default 3;

	/**
	 * Further applications in the cluster. The applications start in the given order,
	 * before the test's application.
	 * @return the applications, whose members count in addition to {@link #members}
	 */
	TestApplication[] applications() default {};

}
