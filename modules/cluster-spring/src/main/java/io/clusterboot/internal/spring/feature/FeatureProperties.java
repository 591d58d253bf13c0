package io.clusterboot.internal.spring.feature;

/**
 * Tells the check for misspelt names which properties a feature has. Its module lists the
 * implementation in {@code META-INF/spring.factories}, because the check precedes the
 * beans, and also covers a feature that is off.
 */
public interface FeatureProperties {

	/**
	 * Returns a record with one component for each name below {@code clusterboot}. The
	 * type of a component is the record of the properties below that name.
	 */
	Class<? extends Record> names();

	/**
	 * The properties below a name that only turns something on or off.
	 *
	 * @param enabled the one property
	 */
	record Switch(boolean enabled) {
	}

}
