package io.clusterboot.internal.spring.integration;

import io.clusterboot.ownership.KeyClaim;
import io.clusterboot.ownership.KeyOwner;
import io.clusterboot.ownership.Ownership;

import org.springframework.beans.factory.ObjectProvider;
import org.springframework.context.ApplicationEventPublisher;
import org.springframework.context.ApplicationListener;
import org.springframework.context.event.ContextRefreshedEvent;
import org.springframework.integration.leader.Context;
import org.springframework.integration.leader.event.OnGrantedEvent;
import org.springframework.integration.leader.event.OnRevokedEvent;
import org.springframework.integration.support.SmartLifecycleRoleController;

/**
 * Lets one member run the endpoints of each role of Spring Integration. It publishes the
 * events on which {@link SmartLifecycleRoleController} starts and stops them.
 */
public final class RoleLeadership implements ApplicationListener<ContextRefreshedEvent> {

	private static final String PREFIX = "role:";

	/** Spring Integration defines the controller after the conditions were evaluated. */
	private final ObjectProvider<SmartLifecycleRoleController> roles;

	private final Ownership ownership;

	private final ApplicationEventPublisher publisher;

	private boolean started;

	public RoleLeadership(ObjectProvider<SmartLifecycleRoleController> roles, Ownership ownership,
			ApplicationEventPublisher publisher) {
		this.roles = roles;
		this.ownership = ownership;
		this.publisher = publisher;
	}

	@Override
	public void onApplicationEvent(ContextRefreshedEvent event) {
		if (!this.started) {
			this.started = true;
			this.roles.ifAvailable((controller) -> controller.getRoles()
				.forEach((role) -> this.ownership.claim(PREFIX + role, new RoleOwner(role))));
		}
	}

	private final class RoleOwner implements KeyOwner {

		private final String role;

		private RoleOwner(String role) {
			this.role = role;
		}

		@Override
		public void onGranted(KeyClaim claim) {
			try {
				RoleLeadership.this.publisher
					.publishEvent(new OnGrantedEvent(RoleLeadership.this, context(claim), this.role));
			}
			catch (RuntimeException | Error ex) {
				// some endpoints may have started, and another member takes over
				onRevoked(claim);
				throw ex;
			}
		}

		@Override
		public void onRevoked(KeyClaim claim) {
			RoleLeadership.this.publisher
				.publishEvent(new OnRevokedEvent(RoleLeadership.this, context(claim), this.role));
		}

		private Context context(KeyClaim claim) {
			return new Context() {

				@Override
				public boolean isLeader() {
					return claim.isOwner();
				}

				@Override
				public void yield() {
					RoleLeadership.this.ownership.move(claim.key(), null);
				}

				@Override
				public String getRole() {
					return RoleOwner.this.role;
				}

			};
		}

	}

}
