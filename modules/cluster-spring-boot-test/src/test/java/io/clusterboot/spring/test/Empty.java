package io.clusterboot.spring.test;

/**
 * The main class of a jar that {@link OtherApplicationTests} creates.
 */
class Empty {

}
