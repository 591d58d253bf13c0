/**
 * Passes the present run from the code that starts a job to the code of the job.
 */
@NullMarked
package io.clusterboot.internal.spring.run;

import org.jspecify.annotations.NullMarked;
