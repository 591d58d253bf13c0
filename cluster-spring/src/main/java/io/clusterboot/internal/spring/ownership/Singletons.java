package io.clusterboot.internal.spring.ownership;

import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

import io.clusterboot.ownership.Ownership;
import io.clusterboot.spring.OnOneMember;
import org.jspecify.annotations.Nullable;

import org.springframework.beans.factory.BeanFactory;
import org.springframework.beans.factory.BeanFactoryAware;
import org.springframework.beans.factory.config.ConfigurableBeanFactory;
import org.springframework.util.StringUtils;

/**
 * All {@link OnOneMember @OnOneMember} names of this application. Claims them as soon as
 * the application has started, if this member has their roles.
 */
public final class Singletons implements BeanFactoryAware {

	private final Set<String> roles;

	private final Map<String, Singleton> byName = new ConcurrentHashMap<>();

	private @Nullable ConfigurableBeanFactory beans;

	private @Nullable Ownership ownership;

	public Singletons(Set<String> roles) {
		this.roles = roles;
	}

	@Override
	public void setBeanFactory(BeanFactory beanFactory) {
		this.beans = (beanFactory instanceof ConfigurableBeanFactory configurable) ? configurable : null;
	}

	/**
	 * Returns the singleton of an annotation.
	 * @param defaultName the name if the annotation has none
	 * @throws IllegalStateException if there is one with the same name and another role
	 */
	synchronized Singleton get(OnOneMember annotation, String defaultName) {
		String name = StringUtils.hasText(annotation.value()) ? resolve(annotation.value()) : defaultName;
		String role = resolve(annotation.role());
		Singleton known = this.byName.get(name);
		if (known != null) {
			if (!known.role().equals(role)) {
				throw new IllegalStateException("@OnOneMember(\"" + name + "\") has the role '" + known.role()
						+ "' in one place and '" + role + "' in another");
			}
			return known;
		}
		Singleton singleton = new Singleton(name, role);
		this.byName.put(name, singleton);
		if (this.ownership != null) {
			claim(this.ownership, singleton);
		}
		return singleton;
	}

	private String resolve(String text) {
		String resolved = (this.beans != null) ? this.beans.resolveEmbeddedValue(text) : text;
		return (resolved != null) ? resolved : "";
	}

	public synchronized void start(Ownership ownership) {
		this.ownership = ownership;
		this.byName.values().forEach((singleton) -> claim(ownership, singleton));
	}

	private void claim(Ownership ownership, Singleton singleton) {
		if (singleton.role().isEmpty() || this.roles.contains(singleton.role())) {
			ownership.claim(singleton.name(), singleton);
		}
	}

}
