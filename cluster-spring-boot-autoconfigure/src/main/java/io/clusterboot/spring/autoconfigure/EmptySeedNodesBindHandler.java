package io.clusterboot.spring.autoconfigure;

import java.util.List;

import org.jspecify.annotations.Nullable;

import org.springframework.boot.context.properties.bind.AbstractBindHandler;
import org.springframework.boot.context.properties.bind.BindContext;
import org.springframework.boot.context.properties.bind.BindHandler;
import org.springframework.boot.context.properties.bind.Bindable;
import org.springframework.boot.context.properties.bind.UnboundConfigurationPropertiesException;
import org.springframework.boot.context.properties.source.ConfigurationPropertyName;

/**
 * {@link BindHandler} for empty items in the list of seed nodes, such as
 * <code>${SEED_3:}</code>. The binder treats an item that converts to nothing as the end
 * of the list, and rejects the rest. Bound as text, the list is complete.
 */
final class EmptySeedNodesBindHandler extends AbstractBindHandler {

	private static final ConfigurationPropertyName SEED_NODES = ConfigurationPropertyName.of("clusterboot.seed-nodes");

	private final PropertyConverter converter;

	EmptySeedNodesBindHandler(BindHandler parent, PropertyConverter converter) {
		super(parent);
		this.converter = converter;
	}

	@Override
	public @Nullable Object onFailure(ConfigurationPropertyName name, Bindable<?> target, BindContext context,
			Exception error) throws Exception {
		if (SEED_NODES.equals(name) && error instanceof UnboundConfigurationPropertiesException) {
			List<String> items = context.getBinder().bind(name, Bindable.listOf(String.class)).orElse(List.of());
			return items.stream().map(this.converter::toAddress).toList();
		}
		return super.onFailure(name, target, context, error);
	}

}
