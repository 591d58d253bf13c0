package io.clusterboot.internal.spring.endpoint;

import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/**
 * Declares that a field of an answer, with all that it contains, never has data of the
 * application, so that the endpoint shows it to each reader. Addresses, times, states and
 * the names of parts of the program, such as jobs and handlers, are harmless.
 */
@Target(ElementType.RECORD_COMPONENT)
@Retention(RetentionPolicy.RUNTIME)
public @interface Harmless {

}
