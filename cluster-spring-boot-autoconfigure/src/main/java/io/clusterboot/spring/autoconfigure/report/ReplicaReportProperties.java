package io.clusterboot.spring.autoconfigure.report;

import java.util.List;

import org.springframework.boot.context.properties.ConfigurationProperties;
import org.springframework.boot.context.properties.bind.DefaultValue;

/**
 * {@link ConfigurationProperties Properties} for the replica report, which lists what
 * each member keeps or does separately.
 *
 * @param accepted Ids of the items that the replica report should not warn of, because
 * each member is meant to have them separately, such as 'http-sessions' with sticky
 * sessions. A "*" in an id matches any text.
 * @param strict Whether the start fails if the replica report finds something that each
 * member keeps or does separately, such as a plain scheduled method, unless
 * 'clusterboot.replica-report.accepted' lists it.
 */
@ConfigurationProperties("clusterboot.replica-report")
public record ReplicaReportProperties(@DefaultValue List<String> accepted, @DefaultValue("false") boolean strict) {

}
