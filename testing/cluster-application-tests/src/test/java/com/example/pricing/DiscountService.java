package com.example.pricing;

import org.springframework.stereotype.Service;

@Service
class DiscountService implements Discounts {

	@Override
	public int percentFor(String customer) {
		return customer.startsWith("staff-") ? 20 : 0;
	}

}
