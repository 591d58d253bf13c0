/**
 * The replica report: what an application keeps or does on each replica separately. A
 * {@link ReplicaCheck} finds {@link LocalItem items} in an {@link Inspection} of the
 * beans, the {@link ReplicaReporter} turns them into a {@link ReplicaReport}, and the
 * {@link ReplicaWatch} logs it. The checks of jobs and caches are in the packages of
 * these features, and the auto-configuration lists all checks.
 */
@NullMarked
package io.clusterboot.internal.spring.report;

import org.jspecify.annotations.NullMarked;
