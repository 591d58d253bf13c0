package com.example.post.api;

import io.clusterboot.spring.ClusterExchange;

@ClusterExchange
public interface Postage {

	int cents(Parcel parcel);

}
