package io.clusterboot.internal.state;

import java.util.Collections;
import java.util.Map;
import java.util.Objects;
import java.util.SortedMap;
import java.util.TreeMap;

import io.clusterboot.GroupSettings;
import io.clusterboot.MemberLoad;
import io.clusterboot.NodeId;
import org.jspecify.annotations.Nullable;

/**
 * The data that a node publishes about itself: metadata, load and configured settings.
 * Only this node writes it; a higher version replaces the row. Immutable.
 */
public final class NodeData implements Versioned {

	private final NodeId id;

	private final long version;

	private final SortedMap<String, String> metadata;

	private final @Nullable MemberLoad load;

	private final @Nullable GroupSettings wanted;

	private @Nullable Fingerprint hash;

	private NodeData(NodeId id, long version, SortedMap<String, String> metadata, @Nullable MemberLoad load,
			@Nullable GroupSettings wanted) {
		this.id = id;
		this.version = version;
		this.metadata = metadata;
		this.load = load;
		this.wanted = wanted;
	}

	/**
	 * Creates a row without load and configured settings.
	 * @param id the node
	 * @param version the version
	 * @param metadata the metadata
	 * @return the row
	 */
	public static NodeData of(NodeId id, long version, Map<String, String> metadata) {
		return of(id, version, metadata, null, null);
	}

	/**
	 * Creates a row.
	 * @param id the node
	 * @param version the version
	 * @param metadata the metadata
	 * @param load the load of the node; null if it does not publish it
	 * @param wanted the configured settings of the node; null if they equal the current
	 * ones
	 * @return the row
	 */
	public static NodeData of(NodeId id, long version, Map<String, String> metadata, @Nullable MemberLoad load,
			@Nullable GroupSettings wanted) {
		return new NodeData(id, version, Collections.unmodifiableSortedMap(new TreeMap<>(metadata)), load, wanted);
	}

	/**
	 * Returns the next version with another load.
	 * @param load the load
	 * @return the row
	 */
	public NodeData withLoad(MemberLoad load) {
		return new NodeData(this.id, this.version + 1, this.metadata, load, this.wanted);
	}

	/**
	 * Returns the next version with other metadata.
	 * @param metadata the metadata
	 * @return the row
	 */
	public NodeData withMetadata(Map<String, String> metadata) {
		return of(this.id, this.version + 1, metadata, this.load, this.wanted);
	}

	/**
	 * Returns the next version with other configured settings.
	 * @param wanted the settings; null if they equal the current ones
	 * @return the row
	 */
	public NodeData withWanted(@Nullable GroupSettings wanted) {
		return new NodeData(this.id, this.version + 1, this.metadata, this.load, wanted);
	}

	/**
	 * Returns the node.
	 * @return the node
	 */
	public NodeId id() {
		return this.id;
	}

	/**
	 * Returns the version of the row.
	 * @return the version, positive, which rises with each change
	 */
	@Override
	public long version() {
		return this.version;
	}

	/**
	 * Returns the metadata of the node.
	 * @return the metadata, sorted, unmodifiable
	 */
	public SortedMap<String, String> metadata() {
		return this.metadata;
	}

	/**
	 * Returns the load of the node.
	 * @return the load; null if the node does not publish it
	 */
	public @Nullable MemberLoad load() {
		return this.load;
	}

	/**
	 * Returns the configured settings of the node.
	 * @return the settings; null if they equal the current ones
	 */
	public @Nullable GroupSettings wanted() {
		return this.wanted;
	}

	@Override
	public NodeId key() {
		return this.id;
	}

	/**
	 * Returns the contribution to the fingerprint of the table.
	 * @return the hash of node and version
	 */
	@Override
	public Fingerprint hash() {
		Fingerprint known = this.hash;
		if (known == null) {
			known = Hashes.data(this);
			this.hash = known;
		}
		return known;
	}

	@Override
	public int maxBytes() {
		int weight = EncodedSizes.RECORD + EncodedSizes.of(this.id) + ((this.load != null) ? EncodedSizes.LOAD : 0);
		weight += (this.wanted != null) ? EncodedSizes.ofAddresses(this.wanted.seedNodes()) : 0;
		for (Map.Entry<String, String> entry : this.metadata.entrySet()) {
			weight += EncodedSizes.of(entry.getKey()) + EncodedSizes.of(entry.getValue());
		}
		return weight;
	}

	@Override
	public boolean equals(@Nullable Object other) {
		return this == other || (other instanceof NodeData that && this.version == that.version
				&& this.id.equals(that.id) && this.metadata.equals(that.metadata)
				&& Objects.equals(this.load, that.load) && Objects.equals(this.wanted, that.wanted));
	}

	@Override
	public int hashCode() {
		return 31 * this.id.hashCode() + Long.hashCode(this.version);
	}

	@Override
	public String toString() {
		return this.id + " version " + this.version + " " + this.metadata
				+ ((this.load != null) ? " " + this.load : "");
	}

}
