package org.springframework.samples.clinic;

import io.clusterboot.spring.ClusterListener;

import org.springframework.stereotype.Component;

/**
 * A component of an application in a package of Spring, as in Spring's samples.
 */
@Component
public class PetClinic {

	@ClusterListener("pets")
	String look(String name) {
		return name + " is well";
	}

}
