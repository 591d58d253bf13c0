package com.example.post.web;

import com.example.post.api.Parcel;
import com.example.post.api.Postage;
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
		this.template.anyMember().send("packing", new Parcel(id)).join();
	}

	@GetMapping("/parcels/{id}/postage")
	int postage(@PathVariable int id) {
		return this.postage.cents(new Parcel(id));
	}

	public static void main(String[] args) {
		SpringApplication.run(WebApplication.class, args);
	}

}
