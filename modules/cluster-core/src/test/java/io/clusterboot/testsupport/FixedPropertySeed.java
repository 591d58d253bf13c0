package io.clusterboot.testsupport;

import net.jqwik.api.lifecycle.AroundPropertyHook;
import net.jqwik.api.lifecycle.PropagationMode;
import net.jqwik.api.lifecycle.PropertyExecutionResult;
import net.jqwik.api.lifecycle.PropertyExecutor;
import net.jqwik.api.lifecycle.PropertyLifecycleContext;

/**
 * Gives each property of jqwik a fixed seed, so that each run checks the same cases.
 * {@code -Dproperties.seed} chooses other cases.
 */
public final class FixedPropertySeed implements AroundPropertyHook {

	@Override
	public PropertyExecutionResult aroundProperty(PropertyLifecycleContext context, PropertyExecutor property) {
		if (context.attributes().seed().isEmpty()) {
			context.attributes().setSeed(System.getProperty("properties.seed", "1"));
		}
		return property.execute();
	}

	@Override
	public PropagationMode propagateTo() {
		return PropagationMode.ALL_DESCENDANTS;
	}

}
