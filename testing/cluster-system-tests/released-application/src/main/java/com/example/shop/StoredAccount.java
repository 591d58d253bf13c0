package com.example.shop;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;

import io.clusterboot.entities.EntityContext;
import io.clusterboot.entities.EntityLifecycle;
import io.clusterboot.spring.ClusterEntity;

import org.springframework.beans.factory.annotation.Value;

/**
 * Appends its deposits to a file, which it reads only when it is activated. A second
 * instance of the account would therefore count differently.
 */
@ClusterEntity(value = Account.class, mirrorsDatabase = false)
class StoredAccount implements Account, EntityLifecycle {

	private final Path directory;

	private String id = "";

	private long deposits;

	StoredAccount(@Value("${shop.directory}") String directory) {
		this.directory = Path.of(directory);
	}

	@Override
	public void activate(EntityContext context) {
		this.id = context.id();
		try {
			this.deposits = Files.exists(file()) ? Files.readAllLines(file()).size() : 0;
		}
		catch (IOException ex) {
			throw new UncheckedIOException(ex);
		}
	}

	@Override
	public Receipt deposit(long number) throws IOException {
		Files.writeString(file(), number + "\n", StandardOpenOption.CREATE, StandardOpenOption.APPEND);
		this.deposits++;
		return new Receipt(this.deposits, Work.API);
	}

	private Path file() {
		return this.directory.resolve("account-" + this.id);
	}

}
