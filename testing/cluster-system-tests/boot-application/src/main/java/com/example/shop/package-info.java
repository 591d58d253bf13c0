/**
 * An application that uses each feature once. It prints what {@code .ci/boot-versions}
 * checks.
 */
@NullMarked
package com.example.shop;

import org.jspecify.annotations.NullMarked;
