package io.clusterboot.spring.test;

import org.springframework.test.context.TestContext;
import org.springframework.test.context.TestContextAnnotationUtils;
import org.springframework.test.context.TestExecutionListener;

/**
 * {@link TestExecutionListener} that resets the {@link TestCluster} before each test, as
 * tests share their application context.
 */
final class TestClusterResetListener implements TestExecutionListener {

	@Override
	public void beforeTestMethod(TestContext context) {
		if (TestContextAnnotationUtils.hasAnnotation(context.getTestClass(), AutoConfigureTestCluster.class)) {
			context.getApplicationContext().getBean(TestCluster.class).reset();
		}
	}

}
