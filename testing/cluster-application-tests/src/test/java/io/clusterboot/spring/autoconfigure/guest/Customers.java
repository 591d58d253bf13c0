package io.clusterboot.spring.autoconfigure.guest;

import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;

import io.clusterboot.entities.EntityContext;
import io.clusterboot.entities.EntityLifecycle;
import io.clusterboot.spring.ClusterEntity;
import io.clusterboot.spring.autoconfigure.guest.Market.World;

import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.cache.annotation.Cacheable;
import org.springframework.cache.interceptor.KeyGenerator;
import org.springframework.context.SmartLifecycle;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Import;
import org.springframework.transaction.PlatformTransactionManager;
import org.springframework.transaction.TransactionDefinition;
import org.springframework.transaction.annotation.Transactional;
import org.springframework.transaction.interceptor.TransactionAspectSupport;
import org.springframework.transaction.support.TransactionTemplate;

/**
 * The entities of a {@link Market} that have state: a balance that each call stores, a
 * basket that only the passivation stores, and cached quotes.
 */
@Import({ Customers.PlainCustomer.class, Customers.TemplateCustomer.class, Customers.OpenBasket.class,
		Customers.Bank.class, Customers.Quotes.class, Customers.BasketStore.class })
class Customers {

	@Bean
	KeyGenerator byCustomer() {
		return (target, method, args) -> args[0] + "/" + args[1];
	}

	/** What begins a transaction. */
	enum Boundary {

		OWN_ANNOTATION, OWN_TEMPLATE, NAMED_TEMPLATE, SAVEPOINT, HELPER_ANNOTATION, HELPER_TEMPLATE, HELPER_WITH_STATE,
		OTHER_THREAD

	}

	/** How a transaction ends. */
	enum Ending {

		COMMIT, DECLARED_EXCEPTION, CAUGHT_EXCEPTION;

		void reach() {
			if (this != COMMIT) {
				throw new IllegalArgumentException("declined");
			}
		}

	}

	public record Query(String customer, int article) {
	}

	interface Customer {

		int balance();

		void deposit(int cents, Boundary boundary, Ending ending) throws IllegalArgumentException;

		void depositWithAnnotation(int cents, Ending ending) throws IllegalArgumentException;

		String quote(int article);

		String quoteByCustomer(int article);

		String quoteById(int article);

		String quoteByQuery(Query query);

	}

	interface Basket {

		/** Uses a transaction of another bean, in which no code of the entity runs. */
		void checkCredit(Boundary boundary, Ending ending) throws IllegalArgumentException;

		List<String> add(String item);

	}

	interface CustomerWithTemplate extends Customer {

	}

	public abstract static class ActiveCustomer implements Customer, EntityLifecycle {

		@Autowired
		private World world;

		@Autowired
		private Bank bank;

		private String id;

		@Autowired
		private Quotes quotes;

		private Account account;

		TransactionTemplate template() {
			return this.bank.template();
		}

		@Override
		public void activate(EntityContext context) {
			this.id = context.id();
			this.account = new Account(this.id, this.world);
		}

		@Override
		public int balance() {
			return this.account.balance;
		}

		@Override
		@Transactional
		public void depositWithAnnotation(int cents, Ending ending) {
			deposit(cents, Boundary.OWN_ANNOTATION, ending);
			if (ending == Ending.CAUGHT_EXCEPTION) {
				TransactionAspectSupport.currentTransactionStatus().setRollbackOnly();
			}
		}

		@Override
		public void deposit(int cents, Boundary boundary, Ending ending) {
			Runnable work = () -> {
				this.account.add(cents);
				ending.reach();
			};
			TransactionTemplate custom = new TransactionTemplate(template().getTransactionManager());
			attempt(ending, () -> {
				switch (boundary) {
					case OWN_ANNOTATION -> work.run();
					case OWN_TEMPLATE -> template().executeWithoutResult((status) -> work.run());
					case NAMED_TEMPLATE -> {
						custom.setName("deposit");
						custom.executeWithoutResult((status) -> work.run());
					}
					case SAVEPOINT -> {
						custom.setPropagationBehavior(TransactionDefinition.PROPAGATION_NESTED);
						template().executeWithoutResult(
								(outer) -> attempt(ending, () -> custom.executeWithoutResult((inner) -> work.run())));
					}
					case HELPER_ANNOTATION -> this.bank.runWithAnnotation(work);
					case HELPER_TEMPLATE -> this.bank.runWithTemplate(work);
					case HELPER_WITH_STATE -> this.bank.book(this.account, cents, ending);
					case OTHER_THREAD -> {
						if (CompletableFuture.runAsync(() -> this.bank.runWithAnnotation(work))
							.handle((done, failure) -> failure != null)
							.join()) {
							ending.reach();
						}
					}
				}
			});
		}

		private static void attempt(Ending ending, Runnable work) {
			try {
				work.run();
			}
			catch (IllegalArgumentException declined) {
				if (ending != Ending.CAUGHT_EXCEPTION) {
					throw declined;
				}
			}
		}

		@Override
		public String quote(int article) {
			return this.quotes.of(this.id, article);
		}

		@Override
		public String quoteByCustomer(int article) {
			return this.quotes.byGenerator(this.id, article);
		}

		@Override
		public String quoteById(int article) {
			return this.quotes.byExpression(this.id, article);
		}

		@Override
		public String quoteByQuery(Query query) {
			return this.quotes.byQuery(query);
		}

	}

	@ClusterEntity(Customer.class)
	static class PlainCustomer extends ActiveCustomer {

	}

	@ClusterEntity(CustomerWithTemplate.class)
	static class TemplateCustomer extends ActiveCustomer implements CustomerWithTemplate {

		private final TransactionTemplate template;

		TemplateCustomer(PlatformTransactionManager manager) {
			this.template = new TransactionTemplate(manager);
		}

		@Override
		TransactionTemplate template() {
			return this.template;
		}

	}

	/** The state of a customer, which stores each change. */
	static class Account {

		private final String id;

		private final World world;

		private int balance;

		Account(String id, World world) {
			this.id = id;
			this.world = world;
			this.balance = world.balanceOf(id);
		}

		void add(int cents) {
			this.balance += cents;
			this.world.jdbc.update("merge into wallet key (id) values (?, ?)", this.id, this.balance);
		}

	}

	@ClusterEntity(value = Basket.class, mirrorsDatabase = false)
	static class OpenBasket implements Basket, EntityLifecycle {

		@Autowired
		private World world;

		@Autowired
		private Bank bank;

		@Autowired
		private BasketStore store;

		private final List<String> items = new ArrayList<>();

		private String id;

		@Override
		public void activate(EntityContext context) {
			this.id = context.id();
			this.items.addAll(this.world.baskets.getOrDefault(this.id, List.of()));
		}

		@Override
		public void passivate() {
			this.world.baskets.put(this.id, List.copyOf(this.items));
			this.store.unsaved.removeAll(this.items);
		}

		@Override
		public void checkCredit(Boundary boundary, Ending ending) {
			ActiveCustomer.attempt(ending, (boundary == Boundary.HELPER_ANNOTATION)
					? () -> this.bank.checkWithAnnotation(ending) : () -> this.bank.checkWithTemplate(ending));
		}

		@Override
		public List<String> add(String item) {
			this.items.add(item);
			this.store.unsaved.add(item);
			return this.items;
		}

	}

	/** The bean in which the customers cache. */
	static class Quotes {

		@Autowired
		private World world;

		@Cacheable("quotes")
		String of(String customer, int article) {
			this.world.loadsOf("quotes").incrementAndGet();
			return this.world.quote(customer, article);
		}

		@Cacheable(cacheNames = "quotes", keyGenerator = "byCustomer")
		String byGenerator(String customer, int article) {
			return of(customer, article);
		}

		@Cacheable(cacheNames = "quotes", key = "#customer + '/' + #article")
		String byExpression(String customer, int article) {
			return of(customer, article);
		}

		@Cacheable(cacheNames = "quotes", key = "#query.customer + '/' + #query.article")
		String byQuery(Query query) {
			return of(query.customer(), query.article());
		}

	}

	/** The helper bean, which runs transactions with and without a callback. */
	static class Bank {

		private final TransactionTemplate template;

		Bank(PlatformTransactionManager manager) {
			this.template = new TransactionTemplate(manager);
		}

		TransactionTemplate template() {
			return this.template;
		}

		@Transactional
		void runWithAnnotation(Runnable work) {
			work.run();
		}

		void runWithTemplate(Runnable work) {
			this.template.executeWithoutResult((status) -> work.run());
		}

		@Transactional
		void book(Account account, int cents, Ending ending) {
			account.add(cents);
			ending.reach();
		}

		@Transactional
		void checkWithAnnotation(Ending ending) {
			ending.reach();
		}

		void checkWithTemplate(Ending ending) {
			runWithTemplate(ending::reach);
		}

	}

	/** Stands for the client of a database, and notes what its stop would lose. */
	static class BasketStore implements SmartLifecycle {

		final Set<String> unsaved = ConcurrentHashMap.newKeySet();

		final CompletableFuture<Set<String>> unsavedAtStop = new CompletableFuture<>();

		volatile int phase;

		@Override
		public void start() {
		}

		@Override
		public void stop() {
			this.unsavedAtStop.complete(Set.copyOf(this.unsaved));
		}

		@Override
		public boolean isRunning() {
			return !this.unsavedAtStop.isDone();
		}

		@Override
		public int getPhase() {
			return this.phase;
		}

	}

}
