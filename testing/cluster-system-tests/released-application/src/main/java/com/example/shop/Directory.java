package com.example.shop;

import io.clusterboot.spring.RoutingKey;

/** A string in place of a type variable has another format than a declared one. */
public interface Directory<T> {

	T canonical(@RoutingKey T name);

}
