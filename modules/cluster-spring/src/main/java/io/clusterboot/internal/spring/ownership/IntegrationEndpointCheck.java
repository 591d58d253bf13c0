package io.clusterboot.internal.spring.ownership;

import java.util.Collection;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.function.Function;

import org.springframework.beans.factory.ListableBeanFactory;
import org.springframework.integration.dsl.IntegrationFlow;
import org.springframework.integration.endpoint.IntegrationConsumer;
import org.springframework.integration.endpoint.SourcePollingChannelAdapter;

/**
 * Fails the start if Spring Integration would start an owned bean: a flow starts its
 * components, and an endpoint its source or its handler. This class needs that library.
 */
final class IntegrationEndpointCheck {

	private final ListableBeanFactory beans;

	private final IdentityHashMap<Object, OwnedBean> owned;

	/**
	 * Creates the check.
	 * @param owned the owned beans by their targets
	 */
	IntegrationEndpointCheck(ListableBeanFactory beans, IdentityHashMap<Object, OwnedBean> owned) {
		this.beans = beans;
		this.owned = owned;
	}

	void verify() {
		verify(SourcePollingChannelAdapter.class, (adapter) -> List.of(adapter.getMessageSource()));
		verify(IntegrationConsumer.class, (consumer) -> List.of(consumer.getHandler()));
		verify(IntegrationFlow.class, (flow) -> flow.getIntegrationComponents().keySet());
	}

	private <T> void verify(Class<T> type, Function<T, Collection<?>> parts) {
		this.beans.getBeansOfType(type, false, false).forEach((name, starter) -> {
			if (!this.owned.containsKey(AnnotatedClass.targetOf(starter))) {
				parts.apply(starter).forEach((part) -> verifyNotOwned(part, name));
			}
		});
	}

	private void verifyNotOwned(Object part, String starter) {
		OwnedBean bean = this.owned.get(AnnotatedClass.targetOf(part));
		if (bean != null) {
			throw new UnguardedAnnotationException("the bean '" + bean.name() + "'",
					"cannot keep '" + starter + "' of Spring Integration from starting the bean on each member",
					"Remove the annotation, and give the endpoint a role");
		}
	}

}
