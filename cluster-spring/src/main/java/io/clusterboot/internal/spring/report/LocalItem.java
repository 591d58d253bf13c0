package io.clusterboot.internal.spring.report;

/**
 * Something that each replica has or does separately.
 *
 * @param id the name by which an application accepts it, which must not change
 * @param consequence what goes wrong with several replicas
 * @param remedy what mends it, with the text to copy between backticks
 */
public record LocalItem(String id, String consequence, String remedy) {
}
