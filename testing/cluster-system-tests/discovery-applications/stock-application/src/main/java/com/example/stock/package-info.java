/**
 * A service that warms up before it can answer.
 */
@NullMarked
package com.example.stock;

import org.jspecify.annotations.NullMarked;
