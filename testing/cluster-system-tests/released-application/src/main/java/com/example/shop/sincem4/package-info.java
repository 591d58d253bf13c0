/**
 * Uses the API that came with 0.1.0-M4. {@code .ci/released} leaves this package out for
 * earlier releases.
 */
@NullMarked
package com.example.shop.sincem4;

import org.jspecify.annotations.NullMarked;
