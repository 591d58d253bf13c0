package io.clusterboot.benchmarks.discovery;

/**
 * An application of the modules in the folder {@code discovery}.
 */
enum Application {

	registry("registry", "RegistryApplication"), gateway("gateway", "GatewayApplication"),
	orders("services", "OrdersApplication"), stock("services", "StockApplication");

	private final String module;

	private final String mainClass;

	Application(String module, String simpleName) {
		this.module = module;
		this.mainClass = "io.clusterboot.benchmarks." + module + "." + simpleName;
	}

	String module() {
		return this.module;
	}

	String mainClass() {
		return this.mainClass;
	}

}
