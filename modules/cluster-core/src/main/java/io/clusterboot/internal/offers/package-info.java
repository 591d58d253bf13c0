/**
 * What the members offer. Members of different applications, or of two versions of one,
 * have different handlers, and a message must go to a member that has its handler.
 * <p>
 * A feature adds an {@link io.clusterboot.internal.offers.Offer} to the
 * {@link io.clusterboot.internal.offers.Offers} of its node. The node announces only the
 * digest of its {@link io.clusterboot.internal.offers.OfferList}. Another member asks for
 * a list if it knows none with that digest, so replicas and idle members ask nothing.
 * <p>
 * To announce something new, add a kind. A node skips the kinds that it does not know.
 */
@NullMarked
package io.clusterboot.internal.offers;

import org.jspecify.annotations.NullMarked;
