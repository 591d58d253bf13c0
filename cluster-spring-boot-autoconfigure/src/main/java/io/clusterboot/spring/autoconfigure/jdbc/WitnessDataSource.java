package io.clusterboot.spring.autoconfigure.jdbc;

import java.lang.annotation.Documented;
import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

import org.springframework.beans.factory.annotation.Qualifier;

/**
 * Marks the {@code DataSource} for the witness, which otherwise uses that of the
 * application. Declare the bean with {@code @Bean(defaultCandidate = false)}, so that
 * Spring Boot still configures the {@code DataSource} of the application.
 * <p>
 * Without this bean, a node opens its own connections with the URL, the credentials, the
 * driver properties, the schema and the {@code connection-init-sql} of the application's
 * HikariCP pool. That also works if the pool is wrapped in a proxy {@code DataSource}, or
 * is the default of a routing {@code DataSource}. If the password is a short-lived IAM
 * token, give the pool a credentials provider, or override its {@code getCredentials()}.
 * The connections of the witness then get their credentials in the same way.
 * <p>
 * A node borrows from the application's pool if that is not HikariCP, if it has no JDBC
 * URL, or if a proxy around it changes the user, the catalog or the schema. Jobs and
 * locks may then stop when the application exhausts the pool. In these cases, declare a
 * {@code HikariDataSource} with this annotation, for the same database, user, catalog and
 * schema. A node also borrows while the database refuses its own connection, and tries
 * again every 10 s.
 * <p>
 * An application with R2DBC always needs this bean, because Spring Boot creates no
 * {@code DataSource} for it.
 */
@Target({ ElementType.FIELD, ElementType.METHOD, ElementType.PARAMETER, ElementType.TYPE, ElementType.ANNOTATION_TYPE })
@Retention(RetentionPolicy.RUNTIME)
@Documented
@Qualifier
public @interface WitnessDataSource {

}
