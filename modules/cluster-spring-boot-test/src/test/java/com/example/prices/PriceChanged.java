package com.example.prices;

import io.clusterboot.spring.ClusterWide;

@ClusterWide
record PriceChanged(String symbol) {
}
