package io.clusterboot.internal.spring.ownership;

import java.lang.reflect.Method;
import java.util.List;

import io.clusterboot.internal.ownership.v1.JobCheckpoint;
import io.clusterboot.internal.ownership.v1.JobCommandRequest;
import io.clusterboot.internal.ownership.v1.JobCommandResponse;
import io.clusterboot.internal.ownership.v1.JobDescription;
import io.clusterboot.internal.ownership.v1.JobRunState;
import io.clusterboot.internal.ownership.v1.JobStanding;
import io.clusterboot.internal.ownership.v1.JobUpdate;
import io.clusterboot.internal.ownership.v1.JobUpdates;
import io.clusterboot.internal.ownership.v1.OwnershipAnswer;
import io.clusterboot.internal.ownership.v1.OwnershipCheckpoint;
import io.clusterboot.internal.ownership.v1.OwnershipClaim;
import io.clusterboot.internal.ownership.v1.OwnershipGrant;
import io.clusterboot.internal.ownership.v1.OwnershipHandover;
import io.clusterboot.internal.ownership.v1.OwnershipKey;
import io.clusterboot.internal.ownership.v1.OwnershipMove;
import io.clusterboot.internal.ownership.v1.OwnershipOwners;
import io.clusterboot.internal.ownership.v1.OwnershipPosition;
import io.clusterboot.internal.ownership.v1.OwnershipProcess;
import io.clusterboot.internal.ownership.v1.OwnershipQuery;
import io.clusterboot.internal.ownership.v1.OwnershipRegistration;
import io.clusterboot.internal.ownership.v1.OwnershipRelease;
import io.clusterboot.internal.ownership.v1.OwnershipReport;
import org.jspecify.annotations.Nullable;
import org.springframework.aot.hint.ExecutableMode;
import org.springframework.aot.hint.MemberCategory;
import org.springframework.aot.hint.RuntimeHints;
import org.springframework.aot.hint.RuntimeHintsRegistrar;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.util.ClassUtils;

/**
 * Hints for the messages about ownership and jobs, and for the {@link LifecycleGuard}.
 */
public final class OwnershipRuntimeHints implements RuntimeHintsRegistrar {

	private static final List<Class<?>> MESSAGES = List.of(OwnershipAnswer.class, OwnershipCheckpoint.class,
			OwnershipClaim.class, OwnershipGrant.class, OwnershipHandover.class, OwnershipProcess.class,
			OwnershipPosition.class, OwnershipKey.class, OwnershipMove.class, OwnershipOwners.class,
			OwnershipQuery.class, OwnershipRegistration.class, OwnershipRelease.class, OwnershipReport.class,
			JobUpdates.class, JobUpdate.class, JobCheckpoint.class, JobDescription.class, JobStanding.class,
			JobRunState.class, JobCommandRequest.class, JobCommandResponse.class);

	@Override
	public void registerHints(RuntimeHints hints, @Nullable ClassLoader classLoader) {
		for (Class<?> message : MESSAGES) {
			hints.reflection()
				.registerType(message, MemberCategory.ACCESS_DECLARED_FIELDS)
				.registerMethod(ClassUtils.getMethod(message, "parser"), ExecutableMode.INVOKE);
		}
		hints.proxies().registerJdkProxy(ConfigurableListableBeanFactory.class);
		for (Method method : ConfigurableListableBeanFactory.class.getMethods()) {
			hints.reflection().registerMethod(method, ExecutableMode.INVOKE);
		}
	}

}
