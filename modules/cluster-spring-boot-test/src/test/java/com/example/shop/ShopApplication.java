package com.example.shop;

import org.springframework.boot.autoconfigure.SpringBootApplication;

/**
 * The application of the examples in {@code docs/reference/testing.md}.
 */
@SpringBootApplication
class ShopApplication {

}
