package com.example.locks;

import io.clusterboot.ownership.ClusterLocks;

import org.springframework.beans.factory.ObjectProvider;

/** A bean of an application that asks for its locks only when it needs them. */
public record LazyLocks(ObjectProvider<ClusterLocks> locks) {

}
