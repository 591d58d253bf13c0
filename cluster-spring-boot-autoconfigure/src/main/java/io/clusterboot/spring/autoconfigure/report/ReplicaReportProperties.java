package io.clusterboot.spring.autoconfigure.report;

import java.util.List;

import org.springframework.boot.context.properties.ConfigurationProperties;
import org.springframework.boot.context.properties.bind.DefaultValue;

/**
 * {@link ConfigurationProperties Properties} for the report of what is local to each
 * replica.
 *
 * @param accepted Ids of the items of the replica report that are intended. A "*" in an
 * id matches any text.
 * @param strict Whether an item that is not accepted fails the start.
 */
@ConfigurationProperties("clusterboot.replica-report")
public record ReplicaReportProperties(@DefaultValue List<String> accepted, @DefaultValue("false") boolean strict) {

}
