package io.clusterboot.internal.entities.protocol;

import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;

/** The ids of a type that are always on, by shard. It never changes. */
public final class IdList {

	static final IdList EMPTY = new IdList(List.of());

	private final List<Set<String>> shards = new ArrayList<>(Shards.COUNT);

	public IdList(Collection<String> ids) {
		for (int shard = 0; shard < Shards.COUNT; shard++) {
			this.shards.add(new LinkedHashSet<>());
		}
		ids.forEach((id) -> of(Shards.of(id)).add(id));
	}

	Set<String> of(int shard) {
		return this.shards.get(shard);
	}

	public int size() {
		return this.shards.stream().mapToInt(Set::size).sum();
	}

}
