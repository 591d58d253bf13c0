package com.example.auction;

interface Auction {

	void bid(long amount) throws BidTooLowException;

}
