/**
 * Tests with nodes in separate processes, started from the jars.
 */
package io.clusterboot.system;
