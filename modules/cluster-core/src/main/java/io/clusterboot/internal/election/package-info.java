/**
 * Who leads a group, and who may grant keys: the votes, the witness and the key terms.
 * <p>
 * A network can split, and no node can tell a split from a crash. Still, two leaders must
 * never grant singletons and locks at the same time. So a leader acts only on votes that
 * expire: it counts each of them from the sending of its request, and the voter stays
 * bound for longer ({@link io.clusterboot.internal.Validity}).
 * <p>
 * Read in this order:
 * <ul>
 * <li>{@link io.clusterboot.internal.election.Election}: when this node stands
 * ({@code Candidacy}), the votes that it has ({@code Votes}) and the one that it gives
 * ({@code OwnVote})</li>
 * <li>{@code Witness}: the vote of the store, which is a {@code TieBreaker} with seed
 * nodes, and otherwise {@code TwoLeases} or a {@code SoleWitness}</li>
 * <li>{@link io.clusterboot.internal.election.KeyAuthority}: the
 * {@link io.clusterboot.internal.election.KeyTerm} in which the leader may grant keys,
 * and the {@link io.clusterboot.internal.election.Mandate} that proves which term came
 * before it</li>
 * <li>{@code TermStart}, {@code TermResumption} and {@code LeaseAcquisition}: the pure
 * rules for when a term may begin, when it continues after a lapse, and when the lease
 * may be taken. {@code HeldLease} says how long the lease is valid</li>
 * <li>{@code StretchedLeases}: why a timeout factor is safe while nodes have different
 * ones</li>
 * <li>{@link io.clusterboot.internal.election.MissingVoters}, {@code KeyVoterChanges} and
 * {@link io.clusterboot.internal.election.TakeOverRequest}: how the voters shrink</li>
 * </ul>
 * The package sees its node only through
 * {@link io.clusterboot.internal.election.LocalMembership} and
 * {@link io.clusterboot.internal.election.Peers}. It does not write the state of the
 * group: {@code Leadership} in the package {@code node} does that when it has the votes.
 * <p>
 * What counts as a quorum belongs in {@link io.clusterboot.internal.state.VoterSet} and
 * {@link io.clusterboot.internal.state.KeyVoters}. A new way to obtain the vote of a
 * store is a {@code Witness}, which {@code Witnesses} chooses. A new condition for a term
 * or for the lease is a clause of its rule, with the argument next to it and a row in the
 * table of its test.
 */
@NullMarked
package io.clusterboot.internal.election;

import org.jspecify.annotations.NullMarked;
