package com.example.post.updated.worker;

import com.example.post.updated.api.Parcel;
import com.example.post.updated.api.Postage;
import io.clusterboot.spring.ClusterListener;
import org.slf4j.LoggerFactory;

import org.springframework.boot.SpringApplication;
import org.springframework.boot.autoconfigure.SpringBootApplication;

@SpringBootApplication
public class WorkerApplication implements Postage {

	@ClusterListener("packing")
	void pack(Parcel parcel) {
		LoggerFactory.getLogger("post").info("Packed parcel {}", parcel.id());
	}

	@ClusterListener("labels")
	void label(Parcel parcel) {
		LoggerFactory.getLogger("post").info("Labelled parcel {}", parcel.id());
	}

	@Override
	public int cents(Parcel parcel) {
		return 490 + parcel.grams() / 10;
	}

	public static void main(String[] args) {
		SpringApplication.run(WorkerApplication.class, args);
	}

}
