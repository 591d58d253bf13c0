/**
 * The replica report: what an application keeps or does on each replica separately. A
 * {@link ReplicaCheck} finds {@link LocalItem items} in an {@link Inspection} of the
 * beans, the {@link ReplicaReporter} turns them into a {@link ReplicaReport}, and the
 * {@link ReplicaWatch} logs it. The checks of jobs are in their package, and the module
 * of a feature declares its checks as beans.
 */
@NullMarked
package io.clusterboot.internal.spring.report;

import org.jspecify.annotations.NullMarked;
