package com.example.banking;

import java.util.Map;
import java.util.concurrent.CompletableFuture;

import javax.sql.DataSource;

import com.example.contract.Members;
import jakarta.persistence.EntityManager;
import jakarta.persistence.EntityManagerFactory;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

import org.springframework.context.ApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Import;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.datasource.embedded.EmbeddedDatabase;
import org.springframework.jdbc.datasource.embedded.EmbeddedDatabaseBuilder;
import org.springframework.jdbc.datasource.embedded.EmbeddedDatabaseType;
import org.springframework.mock.web.MockHttpServletRequest;
import org.springframework.orm.jpa.JpaTransactionManager;
import org.springframework.orm.jpa.LocalContainerEntityManagerFactoryBean;
import org.springframework.orm.jpa.persistenceunit.PersistenceManagedTypes;
import org.springframework.orm.jpa.support.OpenEntityManagerInViewInterceptor;
import org.springframework.orm.jpa.vendor.HibernateJpaVendorAdapter;
import org.springframework.transaction.annotation.EnableTransactionManagement;
import org.springframework.transaction.support.TransactionTemplate;
import org.springframework.util.function.ThrowingConsumer;
import org.springframework.web.context.request.ServletWebRequest;
import org.springframework.web.context.request.WebRequest;

import static org.assertj.core.api.Assertions.assertThat;

/** Runs {@link Deposits} in a request with Spring Boot's default, open-in-view. */
@Tag("slow")
class DepositsTests {

	@RegisterExtension
	final Members members = new Members();

	private ApplicationContext bank;

	private JdbcTemplate jdbc;

	@BeforeEach
	void openAccount() {
		this.bank = this.members.start(Bank.class, "clusterboot.enabled=false");
		this.jdbc = new JdbcTemplate(this.bank.getBean(DataSource.class));
		this.jdbc.execute("CREATE TABLE account AS SELECT 17 AS id, CAST(100 AS BIGINT) AS balance");
	}

	@Test
	void aRequestThatHasLoadedTheAccountBeforeItsTransactionLosesNoUpdate() {
		OpenEntityManagerInViewInterceptor openInView = new OpenEntityManagerInViewInterceptor();
		openInView.setEntityManagerFactory(this.bank.getBean(EntityManagerFactory.class));
		WebRequest request = new ServletWebRequest(new MockHttpServletRequest());
		openInView.preHandle(request);
		try {
			assertThat(this.bank.getBean(EntityManager.class).find(Account.class, 17).balance).isEqualTo(100);
			CompletableFuture.runAsync(() -> deposit(10)).join();
			deposit(1);
		}
		finally {
			openInView.afterCompletion(request, null);
		}
		assertThat(balance()).isEqualTo(111);
	}

	@Test
	void twoDepositsInOneTransactionLoseNoUpdate() {
		new TransactionTemplate(this.bank.getBean(JpaTransactionManager.class)).executeWithoutResult((status) -> {
			deposit(10);
			deposit(1);
		});
		assertThat(balance()).isEqualTo(111);
	}

	private void deposit(long amount) {
		ThrowingConsumer.<Deposits>of((deposits) -> deposits.deposit(17, amount))
			.accept(this.bank.getBean(Deposits.class));
	}

	private long balance() {
		return this.jdbc.queryForObject("SELECT balance FROM account", Long.class);
	}

	@EnableTransactionManagement
	@Import(Deposits.class)
	static class Bank {

		@Bean
		EmbeddedDatabase dataSource() {
			return new EmbeddedDatabaseBuilder().setType(EmbeddedDatabaseType.H2).generateUniqueName(true).build();
		}

		@Bean
		LocalContainerEntityManagerFactoryBean entityManagerFactory(DataSource dataSource) {
			LocalContainerEntityManagerFactoryBean factory = new LocalContainerEntityManagerFactoryBean();
			factory.setDataSource(dataSource);
			factory.setJpaVendorAdapter(new HibernateJpaVendorAdapter());
			factory.setManagedTypes(PersistenceManagedTypes.of(Account.class.getName()));
			factory.setJpaPropertyMap(Map.of("jakarta.persistence.validation.mode", "none",
					"hibernate.cache.use_second_level_cache", false));
			return factory;
		}

		@Bean
		JpaTransactionManager transactionManager(EntityManagerFactory factory) {
			return new JpaTransactionManager(factory);
		}

	}

}
