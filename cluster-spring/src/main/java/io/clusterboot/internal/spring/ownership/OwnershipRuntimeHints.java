package io.clusterboot.internal.spring.ownership;

import java.util.List;

import io.clusterboot.internal.ownership.v1.OwnershipAnswer;
import io.clusterboot.internal.ownership.v1.OwnershipCheckpoint;
import io.clusterboot.internal.ownership.v1.OwnershipClaim;
import io.clusterboot.internal.ownership.v1.OwnershipGrant;
import io.clusterboot.internal.ownership.v1.OwnershipKey;
import io.clusterboot.internal.ownership.v1.OwnershipMove;
import io.clusterboot.internal.ownership.v1.OwnershipOwners;
import io.clusterboot.internal.ownership.v1.OwnershipQuery;
import io.clusterboot.internal.ownership.v1.OwnershipRegistration;
import io.clusterboot.internal.ownership.v1.OwnershipRelease;
import io.clusterboot.internal.ownership.v1.OwnershipReport;
import org.jspecify.annotations.Nullable;

import org.springframework.aot.hint.ExecutableMode;
import org.springframework.aot.hint.MemberCategory;
import org.springframework.aot.hint.RuntimeHints;
import org.springframework.aot.hint.RuntimeHintsRegistrar;
import org.springframework.aot.hint.TypeReference;
import org.springframework.util.ClassUtils;

/**
 * Hints for the messages about ownership, and for Spring's wrapper of scheduled methods.
 */
public final class OwnershipRuntimeHints implements RuntimeHintsRegistrar {

	private static final List<Class<?>> MESSAGES = List.of(OwnershipAnswer.class, OwnershipCheckpoint.class,
			OwnershipClaim.class, OwnershipGrant.class, OwnershipKey.class, OwnershipMove.class, OwnershipOwners.class,
			OwnershipQuery.class, OwnershipRegistration.class, OwnershipRelease.class, OwnershipReport.class);

	@Override
	public void registerHints(RuntimeHints hints, @Nullable ClassLoader classLoader) {
		for (Class<?> message : MESSAGES) {
			hints.reflection()
				.registerType(message, MemberCategory.ACCESS_DECLARED_FIELDS)
				.registerMethod(ClassUtils.getMethod(message, "parser"), ExecutableMode.INVOKE);
		}
		hints.reflection()
			.registerType(TypeReference.of(OwnedTaskScheduler.WRAPPER), MemberCategory.ACCESS_DECLARED_FIELDS);
	}

}
