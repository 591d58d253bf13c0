package com.example.banking;

import jakarta.persistence.Entity;
import jakarta.persistence.Id;

@Entity
class Account {

	@Id
	int id;

	long balance;

}
