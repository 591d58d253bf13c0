package com.example.bookings;

/** A declared exception with fields. */
public class TooLateException extends Exception {

	private long process;

	private int nights;

	public TooLateException(String message) {
		super(message);
	}

	TooLateException(long process, int nights) {
		this("Too late");
		this.process = process;
		this.nights = nights;
	}

	public long getProcess() {
		return this.process;
	}

	public int getNights() {
		return this.nights;
	}

}
