package io.clusterboot.spring.autoconfigure;

import java.time.format.DateTimeParseException;
import java.util.Set;

import io.clusterboot.NodeAddress;
import io.clusterboot.settings.ClusterSettings;
import org.jspecify.annotations.Nullable;

import org.springframework.boot.context.properties.ConfigurationPropertiesBindHandlerAdvisor;
import org.springframework.boot.context.properties.bind.BindHandler;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.boot.convert.DurationStyle;
import org.springframework.core.convert.TypeDescriptor;
import org.springframework.core.convert.converter.GenericConverter;
import org.springframework.core.env.Environment;

/** Lets Spring Boot bind a {@link NodeAddress} and a {@link VoteExpiry}. */
final class PropertyConverter implements GenericConverter, ConfigurationPropertiesBindHandlerAdvisor {

	private final Environment environment;

	PropertyConverter(Environment environment) {
		this.environment = environment;
	}

	@Override
	public Set<ConvertiblePair> getConvertibleTypes() {
		return Set.of(new ConvertiblePair(String.class, NodeAddress.class),
				new ConvertiblePair(Object.class, VoteExpiry.class));
	}

	@Override
	public @Nullable Object convert(@Nullable Object source, TypeDescriptor sourceType, TypeDescriptor targetType) {
		if (source == null) {
			return null;
		}
		return (targetType.getType() == VoteExpiry.class) ? toVoteExpiry(source.toString().trim())
				: toAddress(source.toString());
	}

	/** A missing port is {@code clusterboot.port}, and an empty text is no address. */
	@Nullable NodeAddress toAddress(String text) {
		if (text.isBlank()) {
			return null;
		}
		int port = Binder.get(this.environment)
			.bind("clusterboot.port", Integer.class)
			.orElseGet(() -> ClusterSettings.DEFAULT_PORT);
		// a free port that this node picks is not that of another node
		return (port != 0) ? NodeAddress.parse(text, port) : NodeAddress.parse(text);
	}

	/** A YAML file can contain a number. As in other durations, it is in milliseconds. */
	private static VoteExpiry toVoteExpiry(String text) {
		if (text.equalsIgnoreCase("never")) {
			return VoteExpiry.NEVER;
		}
		try {
			return new VoteExpiry(DurationStyle.detectAndParse(text));
		}
		catch (IllegalArgumentException | DateTimeParseException ex) {
			throw new IllegalArgumentException("'" + text + "' is neither a duration, such as '10m', nor 'never'");
		}
	}

	@Override
	public BindHandler apply(BindHandler parent) {
		return new EmptySeedNodesBindHandler(parent, this);
	}

}
