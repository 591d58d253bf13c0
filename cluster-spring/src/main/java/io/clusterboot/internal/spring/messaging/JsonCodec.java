package io.clusterboot.internal.spring.messaging;

import java.lang.reflect.Type;
import java.util.function.Supplier;

import io.clusterboot.messaging.MessageCodec;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.json.JsonMapper;

import org.springframework.util.function.SingletonSupplier;

/**
 * {@link MessageCodec} that writes JSON with the {@link JsonMapper} of the application.
 * Without one, it uses a mapper of its own, which is not a bean and so affects nothing
 * else. It creates that mapper on first use, so that the start does not wait for it.
 */
public final class JsonCodec implements MessageCodec {

	private final Supplier<JsonMapper> mapper;

	public JsonCodec(@Nullable JsonMapper applicationMapper) {
		this.mapper = new SingletonSupplier<>(applicationMapper, JsonCodec::createDefaultMapper)::obtain;
	}

	/** Finds modules, such as that for Kotlin, as Spring Boot does for its mapper. */
	private static JsonMapper createDefaultMapper() {
		return JsonMapper.builder().findAndAddModules().build();
	}

	@Override
	public boolean supports(Type type) {
		return true;
	}

	@Override
	public byte[] encode(Object payload) {
		return this.mapper.get().writeValueAsBytes(payload);
	}

	@Override
	public Object decode(byte[] bytes, Type type) {
		JsonMapper mapper = this.mapper.get();
		Object payload = mapper.readValue(bytes, mapper.constructType(type));
		if (payload == null) {
			throw new IllegalArgumentException("The payload must not be null");
		}
		return payload;
	}

}
