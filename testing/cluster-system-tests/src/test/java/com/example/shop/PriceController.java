package com.example.shop;

import java.time.Instant;

import org.springframework.cache.annotation.CacheEvict;
import org.springframework.cache.annotation.Cacheable;
import org.springframework.cache.annotation.EnableCaching;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.PutMapping;
import org.springframework.web.bind.annotation.RestController;

@RestController
@EnableCaching
class PriceController {

	@GetMapping("/prices/{item}")
	@Cacheable("prices")
	String price(@PathVariable String item) {
		return item + " was loaded at " + Instant.now(); // read your database
	}

	@PutMapping("/prices/{item}")
	@CacheEvict(cacheNames = "prices", key = "#item")
	void change(@PathVariable String item) {
		// write your database
	}

}
