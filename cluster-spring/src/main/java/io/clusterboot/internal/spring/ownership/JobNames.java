package io.clusterboot.internal.spring.ownership;

import java.util.List;

/**
 * The names of a job. A command or a pause with any of them applies to the job.
 *
 * @param shown the shortest name that is only this job's, or the name with its method if
 * the annotation is on a class
 * @param all the name of the singleton, that with the method, and that with the bean
 */
record JobNames(String shown, List<String> all) {

	/**
	 * Returns the names of a job.
	 * @param withMethod whether the singleton can have other methods
	 * @param withBean whether other beans have the method
	 */
	static JobNames of(String singleton, String method, String bean, boolean withMethod, boolean withBean) {
		String ofMethod = singleton + "." + method;
		String ofBean = "[" + bean + "]";
		return new JobNames((withMethod ? ofMethod : singleton) + (withBean ? ofBean : ""),
				List.of(singleton, ofMethod, singleton + ofBean, ofMethod + ofBean));
	}

	String longest() {
		return this.all.get(this.all.size() - 1);
	}

}
