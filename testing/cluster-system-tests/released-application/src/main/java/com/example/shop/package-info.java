/**
 * An application that was written for the release. The system tests compile it against
 * the release, and run it with the libraries of the release and of the present build.
 */
@NullMarked
package com.example.shop;

import org.jspecify.annotations.NullMarked;
