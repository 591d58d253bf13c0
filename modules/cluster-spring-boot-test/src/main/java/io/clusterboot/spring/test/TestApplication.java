package io.clusterboot.spring.test;

import java.lang.annotation.Documented;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/**
 * Another application in the cluster of a test; see
 * {@link AutoConfigureTestCluster#applications}.
 * <p>
 * The application starts as {@code SpringApplication.run} would start it, with its
 * servers on free ports. The application gets the test's cluster name, but none of the
 * test's other properties, profiles or mocks.
 * <p>
 * Spring Boot reads only the first {@code application.yml} on a class path. So if the jar
 * or directory of the first class in {@link #classes} has an {@code application.yml},
 * {@code .yaml} or {@code .properties}, the application reads its configuration files
 * from there. The application searches the class path as usual in three cases: if there
 * is no such file, if the test's own application is in the same jar or directory, or if
 * {@link #properties} sets {@code spring.config.name} or {@code spring.config.location}.
 */
@Target({})
@Retention(RetentionPolicy.RUNTIME)
@Documented
public @interface TestApplication {

	/**
	 * The {@code spring.application.name}, by which {@link TestCluster#members(String)}
	 * finds the members.
	 * @return the name
	 */
	String name();

	/**
	 * The class with {@code @SpringBootApplication}, followed by any further
	 * configuration classes.
	 * @return at least one class
	 */
	Class<?>[] classes();

	/**
	 * Properties that take precedence over the configuration files.
	 * @return entries of the form {@code key=value}
	 */
	String[] properties() default {};

	/**
	 * The number of members that run this application.
	 * @return at least 1
	 */
	int members() default 1;

}
