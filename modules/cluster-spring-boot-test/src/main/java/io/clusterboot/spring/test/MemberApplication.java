package io.clusterboot.spring.test;

import org.springframework.context.ConfigurableApplicationContext;

/**
 * What a {@link TestMember} runs: the application of the test, or another one.
 */
interface MemberApplication {

	/** Returns its {@code spring.application.name}, which is empty if it has none. */
	String name();

	/** Starts a new application context as a member. */
	ConfigurableApplicationContext start(TestMember member);

}
