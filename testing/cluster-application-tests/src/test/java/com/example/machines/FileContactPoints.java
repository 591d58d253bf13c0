package com.example.machines;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

import io.clusterboot.ContactPointProvider;
import io.clusterboot.NodeAddress;

import org.springframework.beans.factory.annotation.Value;
import org.springframework.stereotype.Component;

@Component
class FileContactPoints implements ContactPointProvider {

	private final Path file;

	FileContactPoints(@Value("${shop.nodes-file}") String file) {
		this.file = Path.of(file);
	}

	@Override
	public List<NodeAddress> findContactPoints() throws IOException {
		return Files.readAllLines(this.file).stream().map(NodeAddress::parse).toList();
	}

	@Override
	public String toString() {
		return "the file " + this.file;
	}

}
