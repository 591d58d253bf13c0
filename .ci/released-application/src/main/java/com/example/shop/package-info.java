/**
 * An application that uses only what the release has. The system tests compile it once,
 * against the release, and run it with the libraries of either build.
 */
@NullMarked
package com.example.shop;

import org.jspecify.annotations.NullMarked;
