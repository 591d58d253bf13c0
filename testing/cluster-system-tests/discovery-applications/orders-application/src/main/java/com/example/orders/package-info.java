/**
 * A service that calls another with OpenFeign and with an HTTP interface client.
 */
@NullMarked
package com.example.orders;

import org.jspecify.annotations.NullMarked;
