package com.example.bookings;

import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Supplier;
import java.util.stream.Stream;

import io.clusterboot.spring.ClusterEntities;
import io.clusterboot.spring.ClusterEntity;
import io.clusterboot.spring.ClusterExchange;
import io.clusterboot.spring.ClusterListener;
import io.clusterboot.spring.ClusterTemplate;
import io.clusterboot.spring.ImportClusterServices;

import org.springframework.context.ApplicationContext;
import org.springframework.context.annotation.Import;
import org.springframework.context.event.EventListener;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RestController;

/** Sends a {@link Booking} in each of the four ways, and reports how it arrives. */
@RestController
@Import({ Bookings.LocalDesk.class, Bookings.LocalHotel.class })
@ImportClusterServices(Bookings.Desk.class)
public class Bookings {

	private final List<List<String>> events = new CopyOnWriteArrayList<>();

	private final ApplicationContext context;

	Bookings(ApplicationContext context) {
		this.context = context;
	}

	/** Calls until the given process answers, and returns what has arrived changed. */
	@PostMapping("/bookings/{way}/{process}")
	Map<String, Object> call(@PathVariable String way, @PathVariable long process) {
		Supplier<Confirmation> call = () -> switch (way) {
			case "message" -> this.context.getBean(ClusterTemplate.class)
				.anyMember()
				.askAndWait("bookings", Booking.CALL, Confirmation.class);
			case "service" -> this.context.getBean(Desk.class).book(Booking.CALL);
			default -> this.context.getBean(ClusterEntities.class)
				.get(Hotel.class, UUID.randomUUID().toString())
				.book(Booking.CALL);
		};
		return Stream.generate(call)
			.limit(50)
			.filter((answer) -> answer.process() == process)
			.map((answer) -> Map.<String, Object>of("answered", true, "differences",
					List.of(answer.differences(), answer.booking().differencesFrom(Booking.CALL))))
			.findFirst()
			.orElse(Map.of());
	}

	/** Returns the declared exception of a call, as it arrives. */
	@PostMapping("/cancellations/{way}")
	String cancel(@PathVariable String way) {
		try {
			if (way.equals("service")) {
				this.context.getBean(Desk.class).cancel(3);
			}
			else {
				this.context.getBean(ClusterEntities.class).get(Hotel.class, UUID.randomUUID().toString()).cancel(3);
			}
			return "";
		}
		catch (TooLateException ex) {
			return ex.getMessage() + " for " + ex.getNights() + " nights at " + ex.getProcess();
		}
	}

	@ClusterListener("bookings")
	Confirmation onMessage(Booking booking) {
		return Confirmation.of(booking);
	}

	@PostMapping("/bookings/events")
	void publish() {
		this.context.publishEvent(Booking.EVENT);
	}

	@EventListener
	void onEvent(Booking booking) {
		this.events.add(booking.differencesFrom(Booking.EVENT));
	}

	@GetMapping("/bookings/events")
	List<List<String>> events() {
		return this.events;
	}

	/**
	 * The answer to a booking.
	 *
	 * @param process the id of the process that answers
	 * @param differences what has arrived there changed
	 * @param booking the exact values, for the way back
	 */
	public record Confirmation(long process, List<String> differences, Booking booking) {

		static Confirmation of(Booking received) {
			return new Confirmation(ProcessHandle.current().pid(), received.differencesFrom(Booking.CALL),
					Booking.CALL);
		}

	}

	@ClusterExchange
	public interface Desk {

		Confirmation book(Booking booking);

		void cancel(int nights) throws TooLateException;

	}

	public interface Hotel {

		Confirmation book(Booking booking);

		void cancel(int nights) throws TooLateException;

	}

	static class LocalDesk implements Desk {

		@Override
		public Confirmation book(Booking booking) {
			return Confirmation.of(booking);
		}

		@Override
		public void cancel(int nights) throws TooLateException {
			throw new TooLateException(ProcessHandle.current().pid(), nights);
		}

	}

	@ClusterEntity(value = Hotel.class, mirrorsDatabase = false)
	static class LocalHotel implements Hotel {

		@Override
		public Confirmation book(Booking booking) {
			return Confirmation.of(booking);
		}

		@Override
		public void cancel(int nights) throws TooLateException {
			throw new TooLateException(ProcessHandle.current().pid(), nights);
		}

	}

}
