package com.example.post.worker;

import com.example.post.api.Parcel;
import com.example.post.api.Postage;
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

	@Override
	public int cents(Parcel parcel) {
		return 490;
	}

	public static void main(String[] args) {
		SpringApplication.run(WorkerApplication.class, args);
	}

}
