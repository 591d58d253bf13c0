package com.example.catalog;

import jakarta.persistence.Entity;
import jakarta.persistence.EntityManager;
import jakarta.persistence.Id;
import jakarta.persistence.PersistenceContext;
import org.hibernate.annotations.Cache;
import org.hibernate.annotations.CacheConcurrencyStrategy;

import org.springframework.stereotype.Service;
import org.springframework.transaction.annotation.Transactional;

@Service
class Countries {

	@PersistenceContext
	private EntityManager entities;

	@Transactional(readOnly = true)
	int taxRate(String code) {
		return this.entities.find(Country.class, code).taxRate;
	}

	@Transactional
	void changeTaxRate(String code, int percent) {
		this.entities.find(Country.class, code).taxRate = percent;
	}

	@Entity(name = "Country")
	@Cache(region = "countries", usage = CacheConcurrencyStrategy.READ_WRITE)
	static class Country {

		@Id
		String code;

		int taxRate;

	}

}
