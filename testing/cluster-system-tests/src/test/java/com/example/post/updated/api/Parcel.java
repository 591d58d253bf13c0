package com.example.post.updated.api;

public record Parcel(int id, int grams) {
}
