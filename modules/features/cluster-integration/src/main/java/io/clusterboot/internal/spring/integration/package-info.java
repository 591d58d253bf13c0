/**
 * Lets Spring Integration use the cluster instead of a store. {@code ClusterLockRegistry}
 * provides its locks.
 * <p>
 * The endpoints of a role must run on one member. {@code OwnedRoles} finds the roles and
 * keeps the context from starting their {@code RoleEndpoints}, and {@code RoleLeadership}
 * claims a key for each. An {@code OwnedRole} starts them on a grant. As an endpoint
 * stops without waiting for its work, it returns the key only when the
 * {@code RunningWork} has ended.
 */
@NullMarked
package io.clusterboot.internal.spring.integration;

import org.jspecify.annotations.NullMarked;
