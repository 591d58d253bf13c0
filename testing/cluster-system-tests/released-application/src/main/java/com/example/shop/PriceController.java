package com.example.shop;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.UUID;

import org.springframework.beans.factory.annotation.Value;
import org.springframework.cache.annotation.CacheEvict;
import org.springframework.cache.annotation.Cacheable;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.PutMapping;
import org.springframework.web.bind.annotation.RestController;

/** Caches prices from files that all nodes share. A key has a text and an enum. */
@RestController
class PriceController {

	private final Path directory;

	PriceController(@Value("${shop.directory}") String directory) {
		this.directory = Path.of(directory);
	}

	@GetMapping("/prices/{symbol}/{market}")
	@Cacheable("prices")
	Price read(@PathVariable String symbol, @PathVariable Market market) throws IOException {
		Path file = file(symbol, market);
		return new Price(Files.exists(file) ? Long.parseLong(Files.readString(file)) : 0, UUID.randomUUID());
	}

	@PutMapping("/prices/{symbol}/{market}")
	@CacheEvict("prices")
	void raise(@PathVariable String symbol, @PathVariable Market market) throws IOException {
		// The proxy does not see this call, so it reads the file.
		long cents = read(symbol, market).cents() + 1;
		Path next = Files.writeString(Files.createTempFile(this.directory, "price", null), String.valueOf(cents));
		Files.move(next, file(symbol, market), StandardCopyOption.ATOMIC_MOVE);
	}

	private Path file(String symbol, Market market) {
		return this.directory.resolve("price-" + symbol + "-" + market);
	}

	enum Market {

		RETAIL

	}

	/** A price, and the id of the load that has read it. */
	record Price(long cents, UUID load) {
	}

}
