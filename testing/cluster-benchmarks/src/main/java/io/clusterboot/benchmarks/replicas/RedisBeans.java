package io.clusterboot.benchmarks.replicas;

import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.UUID;
import java.util.concurrent.Executors;
import java.util.stream.IntStream;

import io.github.bucket4j.distributed.ExpirationAfterWriteStrategy;
import io.github.bucket4j.distributed.proxy.ProxyManager;
import io.github.bucket4j.redis.lettuce.Bucket4jLettuce;
import io.lettuce.core.RedisClient;
import io.lettuce.core.codec.ByteArrayCodec;
import io.lettuce.core.codec.RedisCodec;
import io.lettuce.core.codec.StringCodec;
import org.jspecify.annotations.Nullable;

import org.springframework.boot.ApplicationRunner;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.data.redis.connection.lettuce.LettuceConnectionFactory;
import org.springframework.data.redis.core.RedisCallback;
import org.springframework.data.redis.core.RedisTemplate;
import org.springframework.data.redis.core.StringRedisTemplate;
import org.springframework.data.redis.core.script.RedisScript;
import org.springframework.data.redis.listener.ChannelTopic;
import org.springframework.data.redis.listener.RedisMessageListenerContainer;
import org.springframework.data.redis.serializer.JacksonJsonRedisSerializer;
import org.springframework.data.redis.serializer.RedisSerializer;
import org.springframework.util.Assert;

/**
 * The beans of an application with Spring Data Redis and Lettuce.
 */
@Configuration(proxyBeanMethods = false)
class RedisBeans {

	private static final String CHANNEL = "items";

	private static final String ORDERS = "orders";

	private static final Duration EXPIRY = Duration.ofSeconds(30);

	private static final RedisScript<Boolean> RELEASE = RedisScript.of(
			"if redis.call('get', KEYS[1]) == ARGV[1] then return redis.call('del', KEYS[1]) else return 0 end",
			Boolean.class);

	private final RedisSerializer<Item> json = new JacksonJsonRedisSerializer<>(Item.class);

	private final RedisSerializer<Order> orders = new JacksonJsonRedisSerializer<>(Order.class);

	@Bean
	ApplicationRunner operations(Loads loads, StringRedisTemplate strings, LettuceConnectionFactory connections) {
		RedisTemplate<String, Item> items = new RedisTemplate<>();
		items.setConnectionFactory(connections);
		items.setKeySerializer(RedisSerializer.string());
		items.setValueSerializer(this.json);
		items.afterPropertiesSet();
		loads.addLocks((name) -> lock(strings, name));
		for (Measure measure : List.of(Measure.call, Measure.entity)) {
			loads.addCalls(measure, (key) -> Objects.requireNonNull(items.opsForValue().get("item-" + key)));
		}
		loads.addEvents((event) -> items.convertAndSend(CHANNEL, event), (batch) -> pipeline(items, batch),
				(order) -> items.execute((RedisCallback<@Nullable Long>) (connection) -> connection
					.publish(ORDERS.getBytes(StandardCharsets.UTF_8), this.orders.serialize(order))));
		loads.addLimits(buckets((RedisClient) connections.getRequiredNativeClient()), () -> "busy");
		return (arguments) -> IntStream.range(0, Loads.KEYS)
			.forEach((key) -> items.opsForValue().set("item-" + key, new Item(key, 0, Replica.HOST)));
	}

	@Bean
	RedisMessageListenerContainer redisMessageListenerContainer(Replica replica, LettuceConnectionFactory connections) {
		RedisMessageListenerContainer container = new RedisMessageListenerContainer();
		container.setConnectionFactory(connections);
		// the default starts a thread for each message, which is slower and loses the
		// order
		container.setTaskExecutor(Executors.newSingleThreadExecutor());
		if (replica.number() != Replica.CALLER) {
			container.addMessageListener(
					(message, pattern) -> replica
						.onEvent(Objects.requireNonNull(this.json.deserialize(message.getBody()))),
					ChannelTopic.of(CHANNEL));
			container.addMessageListener(
					(message, pattern) -> replica
						.onEvent(Objects.requireNonNull(this.orders.deserialize(message.getBody())).item()),
					ChannelTopic.of(ORDERS));
		}
		return container;
	}

	private static void lock(StringRedisTemplate strings, String name) {
		String holder = UUID.randomUUID().toString();
		Assert.state(Boolean.TRUE.equals(strings.opsForValue().setIfAbsent(name, holder, EXPIRY)), "A lock is held");
		Assert.state(Boolean.TRUE.equals(strings.execute(RELEASE, List.of(name), holder)), "A lock was lost");
	}

	@SuppressWarnings("NullAway") // the callback of a pipeline must return null
	private void pipeline(RedisTemplate<String, Item> items, List<Item> events) {
		byte[] channel = RedisSerializer.string().serialize(CHANNEL);
		items.executePipelined((RedisCallback<@Nullable Object>) (connection) -> {
			events.forEach((event) -> connection.publish(channel, this.json.serialize(event)));
			return null;
		});
	}

	/** Uses compare-and-swap over one shared connection, as Bucket4j's manual does. */
	private static ProxyManager<String> buckets(RedisClient client) {
		return Bucket4jLettuce.casBasedBuilder(client.connect(RedisCodec.of(StringCodec.UTF8, ByteArrayCodec.INSTANCE)))
			.expirationAfterWrite(ExpirationAfterWriteStrategy.basedOnTimeForRefillingBucketUpToMax(EXPIRY))
			.build();
	}

}
