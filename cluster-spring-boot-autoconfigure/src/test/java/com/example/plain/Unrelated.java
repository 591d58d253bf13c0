package com.example.plain;

/**
 * The only class of a package without cluster events.
 */
public record Unrelated(String text) {
}
