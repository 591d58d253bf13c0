package io.clusterboot.internal.stores.jdbc;

import java.util.regex.Matcher;
import java.util.regex.Pattern;

import io.clusterboot.InvalidSettingException;
import org.jspecify.annotations.Nullable;

/**
 * The place of the tables.
 *
 * @param name the exact name; null for the schema of the connection
 * @param initialize whether the node creates missing tables
 */
public record Schema(@Nullable String name, boolean initialize) {

	private static final Pattern TABLE = Pattern.compile("\\bclusterboot_");

	public Schema {
		if (name != null && !name.matches("[\\p{L}\\p{N}_$-]{1,64}")) {
			throw new InvalidSettingException("clusterboot.jdbc.schema",
					"must be the name of one schema, without quotation marks: up to 64 letters, digits, '_', '-' or '$'");
		}
	}

	/** Puts the schema before the name of each table in a statement. */
	String qualify(String sql, Dialect dialect) {
		String quote = (dialect == Dialect.MYSQL) ? "`" : "\"";
		return (this.name == null) ? sql
				: TABLE.matcher(sql).replaceAll(quote + Matcher.quoteReplacement(this.name) + quote + ".$0");
	}

}
