package io.clusterboot.simulator.cli;

import java.util.regex.Matcher;
import java.util.regex.Pattern;

import picocli.CommandLine.ITypeConverter;
import picocli.CommandLine.TypeConversionException;

/**
 * An inclusive range of seeds.
 *
 * @param from the first seed
 * @param to the last seed
 */
record SeedRange(long from, long to) {

	private static final Pattern RANGE = Pattern.compile("(\\d{1,18})-(\\d{1,18})");

	static SeedRange only(long seed) {
		return new SeedRange(seed, seed);
	}

	boolean isOne() {
		return this.from == this.to;
	}

	/** Parses a range such as {@code 1-1000}. */
	static final class Converter implements ITypeConverter<SeedRange> {

		@Override
		public SeedRange convert(String text) {
			Matcher matcher = RANGE.matcher(text.trim());
			if (matcher.matches()) {
				SeedRange range = new SeedRange(Long.parseLong(matcher.group(1)), Long.parseLong(matcher.group(2)));
				if (range.from <= range.to) {
					return range;
				}
			}
			throw new TypeConversionException("'" + text + "' is not a range of seeds such as 1-1000");
		}

	}

}
