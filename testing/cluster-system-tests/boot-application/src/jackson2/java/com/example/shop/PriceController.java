package com.example.shop;

import com.fasterxml.jackson.databind.annotation.JsonSerialize;
import com.fasterxml.jackson.databind.ser.std.ToStringSerializer;

import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.RestController;

@RestController
class PriceController {

	@GetMapping("/price")
	Price price() {
		return new Price(42);
	}

	/** Jackson 2 writes the amount as text. Jackson 3 ignores the annotation. */
	record Price(@JsonSerialize(using = ToStringSerializer.class) int amount) {
	}

}
