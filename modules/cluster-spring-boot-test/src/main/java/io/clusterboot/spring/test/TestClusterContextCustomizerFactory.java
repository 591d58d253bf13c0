package io.clusterboot.spring.test;

import java.util.List;

import org.jspecify.annotations.Nullable;

import org.springframework.test.context.ContextConfigurationAttributes;
import org.springframework.test.context.ContextCustomizer;
import org.springframework.test.context.ContextCustomizerFactory;
import org.springframework.test.context.TestContextAnnotationUtils;

/**
 * {@link ContextCustomizerFactory} for {@link AutoConfigureTestCluster}.
 */
final class TestClusterContextCustomizerFactory implements ContextCustomizerFactory {

	@Override
	public @Nullable ContextCustomizer createContextCustomizer(Class<?> testClass,
			List<ContextConfigurationAttributes> attributes) {
		AutoConfigureTestCluster annotation = TestContextAnnotationUtils.findMergedAnnotation(testClass,
				AutoConfigureTestCluster.class);
		return (annotation != null)
				? new TestClusterContextCustomizer(annotation.members(), List.of(annotation.applications())) : null;
	}

}
