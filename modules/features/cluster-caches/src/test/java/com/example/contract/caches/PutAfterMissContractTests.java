package com.example.contract.caches;

import java.util.List;
import java.util.Locale;
import java.util.stream.IntStream;

import javax.cache.configuration.MutableConfiguration;

import com.example.contract.Members;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

import org.springframework.cache.CacheManager;
import org.springframework.cache.interceptor.SimpleKey;
import org.springframework.context.ApplicationContext;

import static com.example.contract.caches.Caches.awaitMessages;
import static com.example.contract.caches.Caches.cache;
import static org.assertj.core.api.Assertions.assertThat;

/** A put after a miss reaches the others if it writes, and spares them if it loads. */
@Tag("slow")
class PutAfterMissContractTests {

	@RegisterExtension
	final Caches members = new Caches();

	@Test
	void writesEvictAtOnceAndLoadsDoNot() {
		String[] properties = { Caches.ALL, Caches.LONG_BOUND, "clusterboot.cache.assume.put-is-load=tok*" };
		ApplicationContext writer = this.members.start(Caches.with(), properties);
		ApplicationContext reader = this.members.start(Caches.with(), properties);
		for (int size : List.of(1, 500, 100_000)) {
			cache(reader, "lists").get("written " + size, () -> rows(size, 1));
			cache(reader, "lists").get("loaded " + size, () -> rows(size, 1));
			missAndPut(writer, "lists", "written " + size, rows(size, 2));
			missAndPut(writer, "lists", "loaded " + size, rows(size, 1));
			awaitMessages(writer, reader);
			assertThat(cache(reader, "lists").get("written " + size) == null).as("%d rows are evicted", size).isTrue();
			assertThat(cache(reader, "lists").get("loaded " + size)).isNotNull();
		}
		for (String name : List.of("lists", "tokens")) {
			cache(reader, name).get("unreadable", Object::new);
			missAndPut(writer, name, "unreadable", new Object());
		}
		awaitMessages(writer, reader);
		assertThat(cache(reader, "lists").get("unreadable")).isNull();
		assertThat(cache(reader, "lists").get("loaded 1")).isNotNull();
		assertThat(cache(reader, "tokens").get("unreadable")).isNotNull();
	}

	@Test
	void keysThatCannotTravelEvictOnlyWhatIsWritten() {
		ApplicationContext writer = this.members.start(Caches.with(), Caches.SHORT_BOUND);
		List<ApplicationContext> readers = List.of(this.members.start(Caches.with(), Caches.SHORT_BOUND),
				this.members.start(
						(beans) -> beans.registerBean(CacheManager.class,
								() -> Caches.jcache(new MutableConfiguration<>().setStoreByValue(false))),
						Caches.SHORT_BOUND));
		List<Object> written = List.of(Locale.FRANCE, new SimpleKey(1, Locale.FRANCE), new Shelf(1));
		List<Object> loaded = List.of(Locale.ITALY, new SimpleKey(2, Locale.FRANCE), new Shelf(2));
		for (ApplicationContext reader : readers) {
			written.forEach((key) -> cache(reader, "prices").get(key, () -> "old"));
			loaded.forEach((key) -> missAndPut(reader, "prices", key, "same"));
		}
		loaded.forEach((key) -> missAndPut(writer, "prices", key, "same"));
		written.forEach((key) -> missAndPut(writer, "prices", key, "new"));
		for (ApplicationContext reader : readers) {
			Members.await(() -> written.stream().allMatch((key) -> cache(reader, "prices").get(key) == null));
			assertThat(loaded).allMatch((key) -> cache(reader, "prices").get(key) != null);
		}
	}

	private static void missAndPut(ApplicationContext member, String name, Object key, Object value) {
		assertThat(cache(member, name).get(key)).isNull();
		cache(member, name).put(key, value);
	}

	private static List<Row> rows(int size, int last) {
		return IntStream.rangeClosed(1, size)
			.mapToObj((row) -> new Row("row " + row, (row == size) ? last : 0))
			.toList();
	}

	record Row(String name, int units) {
	}

	static final class Shelf {

		private final int number;

		Shelf(int number) {
			this.number = number;
		}

		@Override
		public boolean equals(Object other) {
			return other instanceof Shelf shelf && shelf.number == this.number;
		}

		@Override
		public int hashCode() {
			return this.number;
		}

	}

}
