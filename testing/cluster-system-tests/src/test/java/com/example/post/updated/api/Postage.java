package com.example.post.updated.api;

import io.clusterboot.spring.ClusterExchange;

@ClusterExchange
public interface Postage {

	int cents(Parcel parcel);

}
