/**
 * Lets gRPC clients of the application find the members with a role.
 */
@NullMarked
package io.clusterboot.grpc;

import org.jspecify.annotations.NullMarked;
