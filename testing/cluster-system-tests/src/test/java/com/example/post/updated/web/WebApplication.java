package com.example.post.updated.web;

import com.example.post.updated.api.Parcel;
import com.example.post.updated.api.Postage;
import io.clusterboot.spring.ClusterTemplate;
import io.clusterboot.spring.ImportClusterServices;

import org.springframework.boot.SpringApplication;
import org.springframework.boot.autoconfigure.SpringBootApplication;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RestController;

@SpringBootApplication
@RestController
@ImportClusterServices(Postage.class)
public class WebApplication {

	private final ClusterTemplate template;

	private final Postage postage;

	WebApplication(ClusterTemplate template, Postage postage) {
		this.template = template;
		this.postage = postage;
	}

	@PostMapping("/parcels/{id}")
	void pack(@PathVariable int id) {
		this.template.anyMember().send("packing", new Parcel(id, 1000)).join();
		this.template.anyMember().send("labels", new Parcel(id, 1000)).join();
	}

	@GetMapping("/parcels/{id}/postage")
	int postage(@PathVariable int id) {
		return this.postage.cents(new Parcel(id, 1000));
	}

	public static void main(String[] args) {
		SpringApplication.run(WebApplication.class, args);
	}

}
