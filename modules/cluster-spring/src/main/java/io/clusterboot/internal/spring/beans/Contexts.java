package io.clusterboot.internal.spring.beans;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Set;
import java.util.WeakHashMap;

import io.clusterboot.Cluster;
import io.clusterboot.internal.runtime.ClusterRuntime;

import org.springframework.aop.framework.AopProxyUtils;
import org.springframework.beans.factory.ListableBeanFactory;
import org.springframework.context.ApplicationContext;
import org.springframework.context.ConfigurableApplicationContext;

/** Finds the relatives of an application context, and the cluster of a test. */
public final class Contexts {

	/** The contexts that have a parent, which does not know its children. */
	private static final Set<ConfigurableApplicationContext> children = Collections.newSetFromMap(new WeakHashMap<>());

	private static final String FAKE_CLUSTER = "io.clusterboot.spring.test.FakeCluster";

	private Contexts() {
	}

	/** Makes a context known to its relatives. */
	public static void register(ConfigurableApplicationContext context) {
		if (context.getParent() != null) {
			synchronized (children) {
				children.add(context);
			}
		}
	}

	/** Returns the ancestors of a context, and their other descendants. */
	public static List<ConfigurableApplicationContext> relatives(ApplicationContext context) {
		if (context.getParent() == null) {
			return List.of();
		}
		List<ConfigurableApplicationContext> relatives = new ArrayList<>();
		synchronized (children) {
			children.stream()
				.filter((other) -> other != context && root(other) == root(context))
				.forEach(relatives::add);
		}
		for (ApplicationContext parent = context.getParent(); parent != null; parent = parent.getParent()) {
			if (parent instanceof ConfigurableApplicationContext ancestor && !relatives.contains(ancestor)) {
				relatives.add(ancestor);
			}
		}
		return relatives;
	}

	/** Returns the topmost ancestor of a context, or else the context itself. */
	public static ApplicationContext root(ApplicationContext context) {
		ApplicationContext parent = context.getParent();
		return (parent != null) ? root(parent) : context;
	}

	/**
	 * A test with a {@code FakeCluster} has no other member that could run the work. Each
	 * call searches all definitions.
	 */
	public static boolean hasFakeCluster(ListableBeanFactory beans) {
		String[] names = beans.getBeanNamesForType(Cluster.class, true, false);
		return names.length == 1 && !beans.isTypeMatch(names[0], ClusterRuntime.class)
				&& AopProxyUtils.ultimateTargetClass(beans.getBean(names[0])).getName().equals(FAKE_CLUSTER);
	}

}
