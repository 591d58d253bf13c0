package io.clusterboot.spring.autoconfigure.guest;

import java.util.ArrayList;
import java.util.List;
import java.util.function.Supplier;

import io.clusterboot.spring.ClusterEntities;
import io.clusterboot.spring.autoconfigure.guest.Customers.Basket;
import io.clusterboot.spring.autoconfigure.guest.Customers.Boundary;
import io.clusterboot.spring.autoconfigure.guest.Customers.Customer;
import io.clusterboot.spring.autoconfigure.guest.Customers.CustomerWithTemplate;
import io.clusterboot.spring.autoconfigure.guest.Customers.Ending;
import io.clusterboot.spring.autoconfigure.guest.Customers.Query;
import io.clusterboot.spring.autoconfigure.guest.Market.World;

import org.springframework.context.ApplicationContext;

import static io.clusterboot.spring.autoconfigure.guest.RandomProgram.cache;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

/** The steps of a {@link RandomProgram} that call {@link Customers}, with their model. */
record CustomerSteps(List<ApplicationContext> replicas, World world, Deviations deviations) {

	private static final List<Class<? extends Customer>> TYPES = List.of(Customer.class, CustomerWithTemplate.class);

	/** A balance is the sum of the committed deposits, in memory and in the database. */
	int deposit(Choices any, String id) {
		Class<? extends Customer> type = any.among(TYPES);
		Boundary boundary = any.of(Boundary.values());
		List<Object> history = new ArrayList<>(List.of(type.getSimpleName()));
		int balance = 0;
		for (int cents = 1; cents <= 10_000; cents *= 10) {
			Customer customer = customer(any, type, id);
			Ending ending = any.of(Ending.values());
			int amount = cents;
			history.add(ending);
			call(ending, (boundary == Boundary.OWN_ANNOTATION) ? () -> customer.depositWithAnnotation(amount, ending)
					: () -> customer.deposit(amount, boundary, ending));
			balance += (ending == Ending.COMMIT) ? amount : 0;
			this.deviations.expect("balance after " + boundary, history,
					List.of(customer.balance(), this.world.balanceOf(id)), List.of(balance, balance));
		}
		return balance;
	}

	/** A basket keeps its items, however the transactions of other beans end. */
	List<String> fillBasket(Choices any, String id) {
		List<Object> history = new ArrayList<>();
		List<String> basket = new ArrayList<>();
		for (String item : List.of("tea", "milk", "rice", "salt")) {
			Basket entity = any.among(this.replicas).getBean(ClusterEntities.class).get(Basket.class, id);
			Boundary boundary = any.of(Boundary.HELPER_ANNOTATION, Boundary.HELPER_TEMPLATE);
			Ending ending = any.of(Ending.values());
			history.add(boundary + " " + ending);
			call(ending, () -> entity.checkCredit(boundary, ending));
			basket.add(item);
			this.deviations.expect("basket", history, entity.add(item), basket);
		}
		return basket;
	}

	private void call(Ending ending, Runnable call) {
		Throwable refusal = catchThrowableOfType(IllegalArgumentException.class, call::run);
		this.deviations.expect("refusal", ending, refusal != null, ending == Ending.DECLARED_EXCEPTION);
	}

	/** Each customer gets its own current quote, and a repetition loads nothing. */
	Key quote(Choices any, String id) {
		Key key = any.of(Key.values());
		Class<? extends Customer> type = any.among(TYPES);
		int articles = any.of(1, 2, 5, 20, 50, 1200);
		String situation = articles + " articles";
		this.world.quotes.clear();
		for (int article = 0; article < articles; article++) {
			key.quote(customer(any, type, id), id, article);
		}
		for (String suffix : List.of("a", "b", "c", "d", "")) {
			String name = id + suffix;
			Supplier<String> quote = () -> key.quote(customer(any, type, name), name, 0);
			this.deviations.expect("quote by " + key, situation, quote.get(), this.world.quote(name, 0));
			int loads = this.world.loadsOf("quotes").get();
			this.deviations.expect("quote by " + key, situation, quote.get(), this.world.quote(name, 0));
			this.deviations.expect("further loads of a quote by " + key, situation,
					this.world.loadsOf("quotes").get() - loads, 0);
			if (key != Key.DEFAULT) {
				this.world.discounts.put(name, 10);
				cache(any.among(this.replicas), "quotes").evict(name + "/0");
				this.deviations.expect("evicted quote by " + key, situation, quote.get(), this.world.quote(name, 0));
			}
		}
		return key;
	}

	private Customer customer(Choices any, Class<? extends Customer> type, String id) {
		return any.among(this.replicas).getBean(ClusterEntities.class).get(type, id);
	}

	/** How the cache key of a quote is built. */
	enum Key {

		DEFAULT, ID_IN_GENERATOR, ID_IN_EXPRESSION, ID_IN_ARGUMENT;

		String quote(Customer customer, String id, int article) {
			return switch (this) {
				case DEFAULT -> customer.quote(article);
				case ID_IN_GENERATOR -> customer.quoteByCustomer(article);
				case ID_IN_EXPRESSION -> customer.quoteById(article);
				case ID_IN_ARGUMENT -> customer.quoteByQuery(new Query(id, article));
			};
		}

	}

}
