/**
 * One member of a cluster as a deterministic state machine: inputs and time in, outputs
 * out.
 * <p>
 * All members of a cluster must have the same view of the members, their reachability and
 * the leader, although messages are lost, nodes crash and networks split. Each node
 * therefore replicates the tables of {@link io.clusterboot.internal.state} and derives
 * all decisions from them with the rules of {@link io.clusterboot.internal.detection},
 * {@link io.clusterboot.internal.agreement} and {@link io.clusterboot.internal.downing}.
 * This package connects these rules with links, timers and the
 * {@linkplain io.clusterboot.internal.election election of a leader}.
 * <p>
 * Read in this order:
 * <ul>
 * <li>{@link io.clusterboot.internal.node.MembershipProtocol} with
 * {@link io.clusterboot.internal.protocol.Input} and
 * {@link io.clusterboot.internal.protocol.Output}: the interface to the runtime and the
 * simulator</li>
 * <li>{@code JoiningPhase}, {@code MemberPhase} and {@code TerminatedPhase}: the three
 * phases of a node</li>
 * <li>{@code Membership}: the state of a member, and the only place that changes it</li>
 * <li>{@code FrameDispatcher}: which component handles which
 * {@link io.clusterboot.internal.protocol.Frame}</li>
 * <li>{@code FailureDetector}, {@code Leadership}, {@code SplitBrainResolver} and
 * {@code Gossiper}: the protocol itself</li>
 * </ul>
 * A new rule belongs in one of the packages of rules, as a class without links and
 * timers. A new component belongs in {@code MemberPhase}, which calls its {@code tick}
 * and asks for its {@code deadline}.
 */
@NullMarked
package io.clusterboot.internal.node;

import org.jspecify.annotations.NullMarked;
