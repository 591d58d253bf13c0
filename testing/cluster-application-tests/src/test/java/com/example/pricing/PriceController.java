package com.example.pricing;

import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.RestController;

@RestController
class PriceController {

	@GetMapping("/prices/{item}")
	String price(@PathVariable String item) {
		return item + " costs 42";
	}

}
