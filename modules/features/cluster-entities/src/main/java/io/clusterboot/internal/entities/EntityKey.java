package io.clusterboot.internal.entities;

import io.clusterboot.internal.sharing.Question;

/**
 * Names one entity.
 *
 * @param type the name of its type on the wire
 * @param id its id
 */
public record EntityKey(String type, String id) {

	/** The subject is a type, a comma and an id. Stuck calls may occupy all threads. */
	public static final Question WHEREABOUTS = new Question("clusterboot.find.entity", true);

	private static final int MAX_ID_LENGTH = 255;

	/**
	 * Checks the id.
	 * @throws IllegalArgumentException if it is not valid
	 */
	public EntityKey {
		if (id.isEmpty() || id.length() > MAX_ID_LENGTH) {
			throw new IllegalArgumentException("The id of an entity must have between 1 and " + MAX_ID_LENGTH
					+ " characters, but this one has " + id.length());
		}
		// UTF-8 replaces half a surrogate pair, which would give two ids one entity
		for (int i = 0; i < id.length(); i += Character.charCount(id.codePointAt(i))) {
			if (Character.isSurrogate(id.charAt(i)) && Character.isBmpCodePoint(id.codePointAt(i))) {
				throw new IllegalArgumentException("The id of an entity has half a surrogate pair at index " + i);
			}
		}
	}

	@Override
	public String toString() {
		return this.type + " '" + this.id + "'";
	}

}
