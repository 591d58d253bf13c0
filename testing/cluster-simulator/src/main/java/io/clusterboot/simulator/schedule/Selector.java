package io.clusterboot.simulator.schedule;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.IntStream;

import org.jspecify.annotations.Nullable;

/**
 * Selects nodes by number, state, group or chance, such as {@code [0-4, 7]},
 * {@code running except seeds} or {@code random 10%}. The page
 * {@code docs/internals/schedules.md} lists all forms.
 *
 * @param text the text, without redundant spaces
 */
public record Selector(String text) {

	/** All nodes. */
	public static final Selector ALL = new Selector("all");

	/** All nodes whose process runs. */
	public static final Selector RUNNING = new Selector("running");

	/** All nodes except those at the other end of the same fault. */
	public static final Selector OTHERS = new Selector("others");

	/** No node. */
	public static final Selector NONE = new Selector("none");

	private static final Set<String> WORDS = Set.of("all", "none", "running", "stopped", "seeds", "leader", "others");

	private static final String EXCEPT = " except ";

	private static final Pattern NUMBER = Pattern.compile("\\d{1,6}");

	private static final Pattern RANGE = Pattern.compile("(\\d{1,6})-(\\d{1,6})");

	private static final Pattern SHARES = Pattern.compile("(\\d{1,3})%-(\\d{1,3})%");

	private static final Pattern RANDOM = Pattern.compile("random (\\d{1,6}|\\d{1,3}(?:\\.\\d+)?%)(?: of (.+))?");

	private static final Pattern SLICE = Pattern.compile("slice (\\d{1,3})%");

	private static final Pattern NAME = Pattern.compile("(?!(?:random|slice|not|except)$)[a-zA-Z][a-zA-Z0-9-]*");

	/**
	 * Parses a selector.
	 * @param text the text
	 * @return the selector
	 * @throws InvalidScheduleException if the text is not a selector
	 */
	public static Selector parse(String text) {
		String plain = text.trim().replaceAll("\\s+", " ").replaceAll("\\s*,\\s*", ", ");
		if (plain.startsWith("[")) {
			plain = plain.replaceAll("\\[\\s*", "[").replaceAll("\\s*]", "]");
		}
		Selector selector = new Selector(plain);
		selector.check();
		return selector;
	}

	/**
	 * Creates a selector for a list of nodes.
	 * @param nodes the numbers of the nodes
	 * @return the selector
	 */
	public static Selector of(List<Integer> nodes) {
		if (nodes.isEmpty()) {
			return NONE;
		}
		return new Selector((nodes.size() == 1) ? nodes.get(0).toString() : nodes.toString());
	}

	private void check() {
		List<Selector> operands = operands();
		if (!operands.isEmpty()) {
			operands.forEach(Selector::check);
		}
		else if (isList()) {
			parts().forEach((part) -> {
				if (!NUMBER.matcher(part).matches() && !isOrdered(RANGE.matcher(part))
						&& !isOrdered(SHARES.matcher(part))) {
					throw new InvalidScheduleException("'" + part + "' in " + this.text
							+ " is neither a number, nor a range such as 0-9, nor shares such as 0%-40%");
				}
			});
		}
		else if (!NUMBER.matcher(this.text).matches() && !SLICE.matcher(this.text).matches()
				&& !NAME.matcher(this.text).matches()) {
			throw new InvalidScheduleException("'" + this.text + "' is not a selector; use a number, [0-9], [0%-40%], "
					+ "random 10, random 1%, slice 10%, not ..., the name of a group, or one of "
					+ new TreeSet<>(WORDS));
		}
	}

	private static boolean isOrdered(Matcher matcher) {
		return matcher.matches() && Integer.parseInt(matcher.group(1)) <= Integer.parseInt(matcher.group(2));
	}

	/**
	 * Checks that all numbers and groups exist.
	 * @param size the number of nodes
	 * @param groups the names of the groups
	 * @throws InvalidScheduleException if a node or group does not exist
	 */
	void checkFor(int size, Set<String> groups) {
		List<Selector> operands = operands();
		if (!operands.isEmpty()) {
			operands.forEach((operand) -> operand.checkFor(size, groups));
		}
		else if (isList() || NUMBER.matcher(this.text).matches()) {
			List<Integer> numbers = numbers(size);
			int highest = numbers.isEmpty() ? 0 : Collections.max(numbers);
			if (highest >= size) {
				throw new InvalidScheduleException(
						"node " + highest + " of '" + this.text + "' does not exist, there are " + size);
			}
		}
		else if (!WORDS.contains(this.text) && !SLICE.matcher(this.text).matches() && !groups.contains(this.text)) {
			throw new InvalidScheduleException("'" + this.text + "' is neither one of " + new TreeSet<>(WORDS)
					+ " nor a group of this schedule " + new TreeSet<>(groups));
		}
	}

	/**
	 * Selects nodes.
	 * @param population the nodes to select from
	 * @param random the source of randomness
	 * @param other the nodes at the other end of the same fault
	 * @param round the repetition of the fault, starting at 0
	 * @return the numbers of the selected nodes in ascending order
	 */
	public List<Integer> select(NodeInventory population, Random random, List<Integer> other, int round) {
		String inner = inner();
		if (inner != null) {
			List<Integer> excluded = new Selector(inner).select(population, random, other, round);
			return all(population).filter((node) -> !excluded.contains(node)).boxed().toList();
		}
		Difference difference = difference();
		if (difference != null) {
			List<Integer> excluded = difference.without.select(population, random, other, round);
			return difference.from.select(population, random, other, round)
				.stream()
				.filter((node) -> !excluded.contains(node))
				.toList();
		}
		Matcher drawn = RANDOM.matcher(this.text);
		if (drawn.matches()) {
			Selector from = operands().get(0);
			return draw(drawn.group(1), population.size(), from.select(population, random, other, round), random);
		}
		Matcher slice = SLICE.matcher(this.text);
		if (slice.matches()) {
			int share = Integer.parseInt(slice.group(1));
			return range(part(population.size(), share * round), part(population.size(), share * (round + 1)));
		}
		return switch (this.text) {
			case "all" -> all(population).boxed().toList();
			case "none" -> List.of();
			case "running" -> all(population).filter(population::isRunning).boxed().toList();
			case "stopped" -> all(population).filter((node) -> !population.isRunning(node)).boxed().toList();
			case "seeds" -> population.seeds();
			case "leader" -> population.leader();
			case "others" -> all(population).filter((node) -> !other.contains(node)).boxed().toList();
			default -> isList() || NUMBER.matcher(this.text).matches() ? numbers(population.size())
					: population.group(this.text);
		};
	}

	/**
	 * Returns this selector without the nodes that a smaller cluster lacks.
	 * @param size the number of nodes
	 * @return the remaining numbers for a list of numbers, otherwise this selector
	 */
	public Selector below(int size) {
		boolean isFixed = NUMBER.matcher(this.text).matches()
				|| (isList() && parts().stream().allMatch((part) -> NUMBER.matcher(part).matches()));
		return isFixed ? of(numbers(size).stream().filter((node) -> node < size).toList()) : this;
	}

	private static IntStream all(NodeInventory population) {
		return IntStream.range(0, population.size());
	}

	private static List<Integer> draw(String amount, int size, List<Integer> from, Random random) {
		int count = amount.endsWith("%") ? Math.max(1, (int) Math.round(size * Quantities.share(amount)))
				: Integer.parseInt(amount);
		List<Integer> shuffled = new ArrayList<>(from);
		Collections.shuffle(shuffled, random);
		return shuffled.stream().limit(count).sorted().toList();
	}

	/** Returns the selectors from whose nodes this one selects. */
	private List<Selector> operands() {
		Difference difference = difference();
		if (difference != null) {
			return List.of(difference.from, difference.without);
		}
		String inner = inner();
		if (inner != null) {
			return List.of(new Selector(inner));
		}
		Matcher random = RANDOM.matcher(this.text);
		if (random.matches()) {
			return List.of((random.group(2) != null) ? new Selector(random.group(2)) : ALL);
		}
		return List.of();
	}

	private @Nullable String inner() {
		return this.text.startsWith("not ") ? this.text.substring("not ".length()) : null;
	}

	/** Splits {@code X except Y}. A random selector draws from the difference. */
	private @Nullable Difference difference() {
		int at = this.text.startsWith("random ") || this.text.startsWith("not ") ? -1 : this.text.indexOf(EXCEPT);
		return (at < 0) ? null : new Difference(new Selector(this.text.substring(0, at)),
				new Selector(this.text.substring(at + EXCEPT.length())));
	}

	private boolean isList() {
		return this.text.startsWith("[") && this.text.endsWith("]");
	}

	private List<String> parts() {
		return List.of(this.text.substring(1, this.text.length() - 1).split(", ", -1));
	}

	private List<Integer> numbers(int size) {
		if (!isList()) {
			return List.of(Integer.valueOf(this.text));
		}
		Set<Integer> numbers = new TreeSet<>();
		for (String part : parts()) {
			Matcher range = RANGE.matcher(part);
			Matcher shares = SHARES.matcher(part);
			if (range.matches()) {
				numbers.addAll(range(Integer.parseInt(range.group(1)), Integer.parseInt(range.group(2)) + 1));
			}
			else if (shares.matches()) {
				numbers.addAll(range(part(size, Integer.parseInt(shares.group(1))),
						part(size, Integer.parseInt(shares.group(2)))));
			}
			else {
				numbers.add(Integer.valueOf(part));
			}
		}
		return List.copyOf(numbers);
	}

	private static List<Integer> range(int from, int to) {
		return IntStream.range(from, to).boxed().toList();
	}

	private static int part(int size, int percent) {
		return (int) Math.round(size * Math.min(100, percent) / 100.0);
	}

	@Override
	public String toString() {
		return this.text;
	}

	private record Difference(Selector from, Selector without) {
	}

}
