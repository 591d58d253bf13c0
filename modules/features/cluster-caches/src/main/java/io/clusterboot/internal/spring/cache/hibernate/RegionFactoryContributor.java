package io.clusterboot.internal.spring.cache.hibernate;

import java.util.Map;

import org.hibernate.boot.registry.StandardServiceRegistryBuilder;
import org.hibernate.cache.internal.RegionFactoryInitiator;
import org.hibernate.cache.spi.RegionFactory;
import org.hibernate.cfg.CacheSettings;
import org.hibernate.service.spi.ServiceContributor;
import org.hibernate.service.spi.ServiceRegistryImplementor;

/**
 * Replaces the region factory for JCache if the settings contain a {@link Coverage}.
 * Hibernate chooses first, because only it knows all sources of its settings.
 */
public final class RegionFactoryContributor implements ServiceContributor {

	@Override
	public void contribute(StandardServiceRegistryBuilder builder) {
		if (builder.getSettings().get(Coverage.SETTING) instanceof Coverage coverage) {
			builder.addInitiator(new RegionFactoryInitiator() {

				@Override
				protected RegionFactory resolveRegionFactory(Map<String, Object> settings,
						ServiceRegistryImplementor registry) {
					boolean ofApplication = settings.get(CacheSettings.CACHE_REGION_FACTORY) instanceof RegionFactory;
					RegionFactory chosen = super.resolveRegionFactory(settings, registry);
					return (!ofApplication && chosen.getClass().getName().equals(RegionCheck.JCACHE))
							? SharedRegionFactory.of(coverage) : chosen;
				}

			});
		}
	}

}
