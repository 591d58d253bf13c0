package com.example.auction;

class BidTooLowException extends Exception {

	BidTooLowException(String message) {
		super(message);
	}

}
