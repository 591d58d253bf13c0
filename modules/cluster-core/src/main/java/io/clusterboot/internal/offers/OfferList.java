package io.clusterboot.internal.offers;

import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

import io.clusterboot.internal.offers.Offer.Kind;

/** All offers of one member. Immutable. */
public final class OfferList {

	private static final Comparator<Offer> ORDER = Comparator.comparing(Offer::kind)
		.thenComparing(Offer::name)
		.thenComparing(Offer::detail);

	public static final OfferList EMPTY = new OfferList(List.of());

	private final List<Offer> offers;

	private final Map<Name, List<String>> details = new HashMap<>();

	public OfferList(Collection<Offer> offers) {
		this.offers = offers.stream().distinct().sorted(ORDER).toList();
		for (Offer offer : this.offers) {
			this.details.computeIfAbsent(new Name(offer.kind(), offer.name()), (first) -> new ArrayList<>(1))
				.add(offer.detail());
		}
	}

	/** Returns all offers, sorted by kind, name and detail. */
	public List<Offer> all() {
		return this.offers;
	}

	/** Returns the offers of a kind, sorted by name and detail. */
	public List<Offer> of(Kind kind) {
		return this.offers.stream().filter((offer) -> offer.kind() == kind).toList();
	}

	/** Returns the details of the offers with a name; empty if there is no such offer. */
	public List<String> details(Kind kind, String name) {
		return List.copyOf(this.details.getOrDefault(new Name(kind, name), List.of()));
	}

	public boolean contains(Kind kind, String name) {
		return this.details.containsKey(new Name(kind, name));
	}

	private record Name(Kind kind, String name) {
	}

}
