package io.clusterboot.internal.spring.endpoint;

import java.util.List;

import org.jspecify.annotations.Nullable;

import org.springframework.boot.actuate.endpoint.OperationResponseBody;

/**
 * Answers the requests below one path of the endpoint, on the web and on the cluster
 * port. The module of a feature lists the implementation in
 * {@code META-INF/spring.factories}, so a member also answers if it does not use the
 * feature itself. Tools rely on the paths and on the names in the answers.
 */
public interface FeatureQuery {

	/** Returns the first segment of the path below that of the endpoint. */
	String path();

	/**
	 * Answers a request. It may block.
	 * @param names the further segments of the path, unescaped; up to two
	 * @return the answer, which is a record; null if there is nothing at this path
	 */
	@Nullable OperationResponseBody answer(List<String> names, Survey survey);

	/** Returns the records in the answers, for a native image. */
	List<Class<?>> answerTypes();

}
