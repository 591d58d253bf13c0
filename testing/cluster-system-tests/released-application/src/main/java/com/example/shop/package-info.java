/**
 * An application that compiles against each release since 0.1.0-M2. The system tests
 * compile it against one release, and run it with the libraries of that release and of
 * the present build. They switch on what only a later release has.
 */
@NullMarked
package com.example.shop;

import org.jspecify.annotations.NullMarked;
