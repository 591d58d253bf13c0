package io.clusterboot.benchmarks.replicas;

import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.UUID;
import java.util.concurrent.Executors;

import io.github.bucket4j.distributed.ExpirationAfterWriteStrategy;
import io.github.bucket4j.distributed.proxy.ProxyManager;
import io.github.bucket4j.redis.lettuce.Bucket4jLettuce;
import io.lettuce.core.codec.ByteArrayCodec;
import io.lettuce.core.codec.RedisCodec;
import io.lettuce.core.codec.StringCodec;
import org.jspecify.annotations.Nullable;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.data.redis.connection.RedisConnection;
import org.springframework.data.redis.connection.lettuce.LettuceConnectionFactory;
import org.springframework.data.redis.core.RedisCallback;
import org.springframework.data.redis.core.RedisTemplate;
import org.springframework.data.redis.core.StringRedisTemplate;
import org.springframework.data.redis.core.script.RedisScript;
import org.springframework.data.redis.listener.ChannelTopic;
import org.springframework.data.redis.listener.RedisMessageListenerContainer;
import org.springframework.data.redis.serializer.JacksonJsonRedisSerializer;
import org.springframework.data.redis.serializer.RedisSerializer;

/**
 * The beans of an application with Spring Data Redis and Lettuce.
 */
@Configuration(proxyBeanMethods = false)
class RedisClient implements Client {

	private static final String CHANNEL = "items";

	private static final Duration EXPIRY = Duration.ofSeconds(30);

	private static final RedisScript<Boolean> RELEASE = RedisScript.of(
			"if redis.call('get', KEYS[1]) == ARGV[1] then return redis.call('del', KEYS[1]) else return 0 end",
			Boolean.class);

	private final RedisSerializer<Item> json = new JacksonJsonRedisSerializer<>(Item.class);

	private final RedisTemplate<String, Item> items = new RedisTemplate<>();

	private final StringRedisTemplate strings;

	private final LettuceConnectionFactory connections;

	private @Nullable ProxyManager<String> buckets;

	RedisClient(StringRedisTemplate strings, LettuceConnectionFactory connections) {
		this.strings = strings;
		this.connections = connections;
		this.items.setConnectionFactory(connections);
		this.items.setKeySerializer(RedisSerializer.string());
		this.items.setValueSerializer(this.json);
		this.items.afterPropertiesSet();
		for (int key = 0; key < Loads.KEYS; key++) {
			this.items.opsForValue().set("item-" + key, new Item(key, 0, Replica.HOST));
		}
	}

	@Bean
	RedisMessageListenerContainer redisMessageListenerContainer(Replica replica) {
		RedisMessageListenerContainer container = new RedisMessageListenerContainer();
		container.setConnectionFactory(this.connections);
		// the default starts a thread for each message, which is slower and loses the
		// order
		container.setTaskExecutor(Executors.newSingleThreadExecutor());
		if (replica.number() != Replica.CALLER) {
			container.addMessageListener(
					(message, pattern) -> replica
						.onEvent(Objects.requireNonNull(this.json.deserialize(message.getBody()))),
					ChannelTopic.of(CHANNEL));
		}
		return container;
	}

	@Override
	public void lock(String name) {
		String holder = UUID.randomUUID().toString();
		if (!Boolean.TRUE.equals(this.strings.opsForValue().setIfAbsent(name, holder, EXPIRY))
				|| !Boolean.TRUE.equals(this.strings.execute(RELEASE, List.of(name), holder))) {
			throw new IllegalStateException("Redis has refused or lost the free lock " + name);
		}
	}

	@Override
	public Item find(int key) {
		return Objects.requireNonNull(this.items.opsForValue().get("item-" + key));
	}

	@Override
	public boolean hasEntities() {
		return false;
	}

	@Override
	public Item count(int id) {
		return find(id);
	}

	@Override
	public void publish(Item event) {
		this.items.convertAndSend(CHANNEL, event);
	}

	@Override
	public void publishAll(List<Item> events) {
		byte[] channel = RedisSerializer.string().serialize(CHANNEL);
		RedisCallback<@Nullable Object> pipeline = (RedisConnection connection) -> {
			events.forEach((event) -> connection.publish(channel, this.json.serialize(event)));
			return null;
		};
		this.items.executePipelined(pipeline);
	}

	/** Uses compare-and-swap over one shared connection, as Bucket4j's manual does. */
	@Override
	public ProxyManager<String> buckets() {
		if (this.buckets == null) {
			var lettuce = (io.lettuce.core.RedisClient) this.connections.getRequiredNativeClient();
			this.buckets = Bucket4jLettuce
				.casBasedBuilder(lettuce.connect(RedisCodec.of(StringCodec.UTF8, ByteArrayCodec.INSTANCE)))
				.expirationAfterWrite(ExpirationAfterWriteStrategy.basedOnTimeForRefillingBucketUpToMax(EXPIRY))
				.build();
		}
		return this.buckets;
	}

}
