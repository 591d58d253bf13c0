package io.clusterboot.spring.autoconfigure.jdbc;

import java.lang.annotation.Documented;
import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

import org.springframework.beans.factory.annotation.Qualifier;

/**
 * Marks the {@code DataSource} for the witness, which otherwise uses the application's
 * {@code DataSource}. Declare the bean with {@code @Bean(defaultCandidate = false)}, so
 * that Spring Boot still configures the {@code DataSource} of the application.
 * <p>
 * Without this bean, a member opens its own connections for the witness, with the URL,
 * the credentials, the driver properties, the schema and the {@code connection-init-sql}
 * of the application's HikariCP pool. That also works if the pool is wrapped in a proxy
 * {@code DataSource}, or is the default of a routing {@code DataSource}. If the password
 * is a short-lived IAM token, give the pool a credentials provider, or override its
 * {@code getCredentials()}. The connections of the witness then get their credentials in
 * the same way.
 * <p>
 * A member borrows connections from the application's pool instead if that pool is not
 * HikariCP, if the pool has no JDBC URL, or if a proxy around the pool changes the user,
 * the catalog or the schema. Jobs and locks may then stop when the application exhausts
 * the pool. In these cases, declare a {@code HikariDataSource} with this annotation, for
 * the same database, user, catalog and schema. A member also borrows from the pool while
 * the database refuses the member's own connection, and retries that connection every 10
 * s.
 * <p>
 * An application with R2DBC always needs this bean, because Spring Boot creates no
 * {@code DataSource} in such an application.
 */
@Target({ ElementType.FIELD, ElementType.METHOD, ElementType.PARAMETER, ElementType.TYPE, ElementType.ANNOTATION_TYPE })
@Retention(RetentionPolicy.RUNTIME)
@Documented
@Qualifier
public @interface WitnessDataSource {

}
