/**
 * A gateway that finds its routes by discovery, and Spring Boot Admin.
 */
@NullMarked
package com.example.gateway;

import org.jspecify.annotations.NullMarked;
