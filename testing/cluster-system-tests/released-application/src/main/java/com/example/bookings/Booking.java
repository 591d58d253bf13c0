package com.example.bookings;

import java.math.BigDecimal;
import java.sql.Timestamp;
import java.time.Duration;
import java.time.Instant;
import java.time.OffsetDateTime;
import java.time.ZonedDateTime;
import java.util.Date;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;

import io.clusterboot.spring.ClusterWide;
import org.jspecify.annotations.Nullable;

/**
 * Values that JSON can change.
 *
 * @param made has an offset
 * @param arrival has a zone
 * @param paid has nanoseconds
 * @param stored has milliseconds
 * @param changed has nanoseconds
 * @param stay has nanoseconds
 * @param price has a scale
 * @param rooms has an order
 * @param id has no declared type
 * @param remark is empty
 */
@ClusterWide
@SuppressWarnings("JavaUtilDate")
public record Booking(OffsetDateTime made, ZonedDateTime arrival, Instant paid, Date stored, Timestamp changed,
		Duration stay, BigDecimal price, Set<String> rooms, Object id, @Nullable String remark) {

	private static final Instant TIME = Instant.parse("2027-02-28T15:30:01.123456789Z");

	static final Booking CALL = with(7);

	/** In an event, a whole number without a declared type must be a {@code Long}. */
	static final Booking EVENT = with(7L);

	private static Booking with(Object id) {
		return new Booking(OffsetDateTime.parse("2027-03-01T00:30+09:00"),
				ZonedDateTime.parse("2027-03-27T09:00+01:00[Europe/Paris]"), TIME, Date.from(TIME),
				Timestamp.from(TIME), Duration.ofNanos(5), new BigDecimal("1.50E+3"),
				new LinkedHashSet<>(List.of("z", "b", "m")), id, "");
	}

	/** Describes how the values differ from those that were sent. */
	List<String> differencesFrom(Booking sent) {
		boolean exact = equals(sent) && List.copyOf(this.rooms).equals(List.copyOf(sent.rooms));
		return exact ? List.of() : List.of(sent + " has arrived as " + this);
	}

}
