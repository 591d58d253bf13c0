package io.clusterboot.internal.spring.integration;

import java.util.concurrent.Callable;

import org.jspecify.annotations.Nullable;

import org.springframework.aop.framework.AopProxyUtils;
import org.springframework.aot.hint.MemberCategory;
import org.springframework.aot.hint.RuntimeHints;
import org.springframework.aot.hint.RuntimeHintsRegistrar;
import org.springframework.integration.support.leader.LockRegistryLeaderInitiator;

/**
 * Hints for the advice around polls, and for finding another leader initiator.
 */
public final class RoleRuntimeHints implements RuntimeHintsRegistrar {

	@Override
	public void registerHints(RuntimeHints hints, @Nullable ClassLoader classLoader) {
		hints.reflection().registerType(LockRegistryLeaderInitiator.class, MemberCategory.INVOKE_PUBLIC_METHODS);
		hints.proxies().registerJdkProxy(AopProxyUtils.completeJdkProxyInterfaces(Callable.class));
	}

}
