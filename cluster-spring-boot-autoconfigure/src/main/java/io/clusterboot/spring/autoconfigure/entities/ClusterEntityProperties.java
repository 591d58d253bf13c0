package io.clusterboot.spring.autoconfigure.entities;

import java.time.Duration;
import java.util.Set;

import io.clusterboot.internal.entities.EntitySettings;
import io.clusterboot.internal.entities.protocol.MailboxLimits;

import org.springframework.boot.context.properties.ConfigurationProperties;
import org.springframework.boot.context.properties.bind.ConstructorBinding;
import org.springframework.boot.context.properties.bind.DefaultValue;
import org.springframework.util.unit.DataSize;

/**
 * {@link ConfigurationProperties Properties} for entities.
 *
 * @param timeout Time to wait for the result of a call, including the wait for a host.
 * @param maxInstances Maximum number of instances on this member. The one that has been
 * idle longest makes room for a new one.
 * @param mailboxSize Maximum number of calls that wait for one entity.
 * @param queueSize Maximum size of the calls of one type that wait or run on this member.
 * All types together get up to twice as much.
 * @param concurrency Maximum number of calls of one type that run on this member at the
 * same time. Nested calls count separately.
 * @param activationConcurrency Maximum number of activations of one type that run on this
 * member at the same time.
 * @param context Keys of the Micrometer ThreadLocalAccessors whose values travel from a
 * caller to an entity. Use 'security' for the identity of Spring Security.
 */
@ConfigurationProperties("clusterboot.entities")
public record ClusterEntityProperties(@DefaultValue("15s") Duration timeout, @DefaultValue("100000") int maxInstances,
		@DefaultValue("1000") int mailboxSize, @DefaultValue("32MB") DataSize queueSize,
		@DefaultValue("256") int concurrency, @DefaultValue("32") int activationConcurrency,
		@DefaultValue Set<String> context) {

	@ConstructorBinding
	public ClusterEntityProperties {
	}

	public ClusterEntityProperties(Duration timeout, int maxInstances, int mailboxSize, DataSize queueSize,
			int concurrency, int activationConcurrency) {
		this(timeout, maxInstances, mailboxSize, queueSize, concurrency, activationConcurrency, Set.of());
	}

	EntitySettings settings() {
		return new EntitySettings(this.timeout, new MailboxLimits(this.maxInstances, this.mailboxSize,
				this.queueSize.toBytes(), this.concurrency, this.activationConcurrency));
	}

}
