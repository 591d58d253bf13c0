package com.example.invalid;

import io.clusterboot.spring.ClusterWide;

import org.springframework.context.ApplicationEvent;

/**
 * Events that cannot travel. They have a package of their own, as a search fails on them.
 */
public interface InvalidEvents {

	@ClusterWide
	@SuppressWarnings("serial")
	class Legacy extends ApplicationEvent {

		public Legacy() {
			super("source");
		}

	}

	@ClusterWide
	final class WithoutCreator {

		private final String id;

		private WithoutCreator(String prefix, int number) {
			this.id = prefix + number;
		}

		public static WithoutCreator first() {
			return new WithoutCreator("a", 1);
		}

		public String getId() {
			return this.id;
		}

	}

}
