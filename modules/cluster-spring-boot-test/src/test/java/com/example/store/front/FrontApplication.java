package com.example.store.front;

import org.springframework.boot.autoconfigure.SpringBootApplication;

/**
 * The application of the tests of a cluster with several applications.
 */
@SpringBootApplication
class FrontApplication {

}
