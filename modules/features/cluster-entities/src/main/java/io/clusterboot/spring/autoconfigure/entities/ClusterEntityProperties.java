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
 * @param timeout Time for which a caller waits for the result of a call to an entity
 * before the call fails. This time includes any wait for a member to take over the
 * entity, as after a crash.
 * @param maxInstances Maximum number of entities in the memory of this member. At the
 * limit, the entity that has been idle longest is removed from memory to make room for a
 * new entity.
 * @param mailboxSize Maximum number of calls that wait for one entity, which handles one
 * call at a time. Further calls to that entity fail.
 * @param queueSize Maximum total size of the calls to one entity type that wait or run on
 * this member. Further calls fail with QUEUE_FULL. The calls to all types together may
 * take twice this size.
 * @param concurrency Maximum number of calls to one entity type that run on this member
 * at the same time. Further calls wait. Calls from one entity to another have a separate
 * limit that is 16 times as high.
 * @param activationConcurrency Maximum number of entities of one type that this member
 * activates (creates and loads) at the same time. Further activations wait, which limits
 * the load on your database when many entities move.
 * @param context Names of the thread-local values that travel from a caller to an entity.
 * Use 'security' for the name and the authorities of Spring Security's current user. For
 * a value of your own, register a ThreadLocalAccessor with Micrometer's ContextRegistry
 * under a name such as 'tenant', and list that name. Set the same list on the callers and
 * on the members that run the entities.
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
