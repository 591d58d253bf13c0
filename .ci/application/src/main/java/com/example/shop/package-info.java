/**
 * An application with only the starter. It prints what {@code .ci/boot-versions} checks.
 */
@NullMarked
package com.example.shop;

import org.jspecify.annotations.NullMarked;
