/**
 * Routers send messages to one or all of the members with a role, and follow the
 * membership. A message waits for the first routee, and goes to another routee if its
 * routee is lost.
 * <p>
 * Start with {@code Router} and its {@code RouterSettings}. Internally, a router derives
 * the {@code Routees} from the members, and a {@code RouteeSelector} picks one. A
 * {@code RoutedAsk} or a {@code GatheringAsk} follows a request to its end, and the
 * {@code WaitingRoom} holds the messages that have no routee yet. A {@code WorkerPool}
 * runs the workers that the {@code Assignment} gives to this member.
 * <p>
 * To add a strategy, add a constant to {@code RoutingStrategy} and a function to
 * {@code RouteeSelector}.
 */
@NullMarked
package io.clusterboot.routing;

import org.jspecify.annotations.NullMarked;
