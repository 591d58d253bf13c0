package com.example.shop;

import java.io.IOException;

/** An entity that counts deposits. */
public interface Account {

	Receipt deposit(long number) throws IOException;

	/**
	 * The confirmation of a deposit.
	 *
	 * @param deposits how many the account has received
	 * @param api the jar with the API of Cluster Boot at the host of the account
	 */
	record Receipt(long deposits, String api) {
	}

}
