package io.clusterboot.messaging;

import java.lang.annotation.Documented;
import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/**
 * Sets the name of a payload's type on the wire, which by default is the simple name of
 * the class. A name must mean the same type on all members, and be unique among the types
 * that a handler accepts.
 */
@Documented
@Retention(RetentionPolicy.RUNTIME)
@Target(ElementType.TYPE)
public @interface MessageName {

	/**
	 * The name.
	 * @return 1 to 255 characters
	 */
	String value();

}
