package com.example.post.api;

public record Parcel(int id) {
}
