/**
 * The network of a node over gRPC.
 * {@link io.clusterboot.internal.transport.grpc.GrpcTransport} listens and dials. Every
 * stream is a {@code PeerStream} with one of two sides ({@code DiallingSide},
 * {@code AcceptingSide}) and one of three uses: {@code GrpcLink} for the frames of
 * membership, {@code GrpcConversation} for the messages of applications, and
 * {@code IncomingCall} for requests to join. All streams that a node opens to another one
 * share a {@code PeerConnection}, whose TLS is computed by {@code Handshakes}.
 * <p>
 * The codecs translate between the types of the node and {@code cluster.proto}, and check
 * all limits of what is read ({@code DecodingLimits}). {@code UnverifiedConnections}
 * limits what others can do before their handshake is accepted.
 */
@NullMarked
package io.clusterboot.internal.transport.grpc;

import org.jspecify.annotations.NullMarked;
