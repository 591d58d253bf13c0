package io.clusterboot.internal.messaging;

import java.lang.reflect.GenericArrayType;
import java.lang.reflect.Modifier;
import java.lang.reflect.ParameterizedType;
import java.lang.reflect.Type;
import java.lang.reflect.TypeVariable;
import java.lang.reflect.WildcardType;
import java.util.Arrays;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import org.jspecify.annotations.Nullable;

/**
 * Derives the types that codecs receive from those of a signature. The results are equal
 * to the types of the JDK for the same declaration, so a codec can compare them.
 */
public final class GenericTypes {

	private GenericTypes() {
	}

	/**
	 * Replaces the type variables in a type, at any depth.
	 * @param type the type of a member of the context, or of one of its supertypes
	 * @param context gives the variables their values. The others become their bounds
	 * @return the type, which is neither a wildcard nor contains a variable
	 */
	public static Type resolve(Type type, Type context) {
		Map<Type, Type> values = new HashMap<>();
		addValues(context, values);
		return bound(substitute(type, values, Set.of()));
	}

	private static void addValues(Type context, Map<Type, Type> values) {
		Class<?> raw = erase(context);
		if (context instanceof ParameterizedType generic) {
			Type[] arguments = generic.getActualTypeArguments();
			for (int i = 0; i < arguments.length; i++) {
				values.putIfAbsent(raw.getTypeParameters()[i], arguments[i]);
			}
			if (generic.getOwnerType() instanceof ParameterizedType owner) {
				addValues(owner, values);
			}
		}
		supertypes(raw).forEach((supertype) -> addValues(supertype, values));
	}

	/**
	 * Replaces variables by their values.
	 * @param enclosing the variables that are being replaced, which can be part of their
	 * own bounds
	 */
	private static Type substitute(Type type, Map<Type, Type> values, Set<Type> enclosing) {
		if (type instanceof TypeVariable<?> variable) {
			Set<Type> inner = new HashSet<>(enclosing);
			return inner.add(variable)
					? substitute(values.getOrDefault(variable, variable.getBounds()[0]), values, inner)
					: erase(variable);
		}
		if (type instanceof ParameterizedType generic) {
			Type owner = generic.getOwnerType();
			Type result = new Parameterized(erase(generic),
					(owner != null) ? substitute(owner, values, enclosing) : null,
					Stream.of(generic.getActualTypeArguments())
						.map((argument) -> substitute(argument, values, enclosing))
						.toList());
			return result.equals(type) ? type : result;
		}
		if (type instanceof GenericArrayType array) {
			Type component = bound(substitute(array.getGenericComponentType(), values, enclosing));
			return (component instanceof Class<?> known) ? known.arrayType() : new GenericArray(component);
		}
		if (type instanceof WildcardType wildcard) {
			Type bound = substitute(bound(wildcard), values, enclosing);
			return bound.equals(wildcard.getUpperBounds()[0]) ? type : bound;
		}
		return type;
	}

	/** Returns the most specific type that a wildcard names, or else the type itself. */
	public static Type bound(Type type) {
		if (type instanceof WildcardType wildcard) {
			Type[] lower = wildcard.getLowerBounds();
			return (lower.length > 0) ? lower[0] : wildcard.getUpperBounds()[0];
		}
		return type;
	}

	/** Returns the class of a type, without type arguments. */
	public static Class<?> erase(Type type) {
		if (type instanceof ParameterizedType generic) {
			return (Class<?>) generic.getRawType();
		}
		if (type instanceof GenericArrayType array) {
			return erase(array.getGenericComponentType()).arrayType();
		}
		if (type instanceof TypeVariable<?> variable) {
			return erase(variable.getBounds()[0]);
		}
		return (type instanceof WildcardType) ? erase(bound(type)) : (Class<?>) type;
	}

	/** Returns a type, and its arguments, components and wildcard bounds at any depth. */
	public static Stream<Type> parts(Type type) {
		if (type instanceof WildcardType) {
			return parts(bound(type));
		}
		Stream<Type> inner = Stream.empty();
		if (type instanceof ParameterizedType generic) {
			inner = Stream.of(generic.getActualTypeArguments());
		}
		else if (type instanceof GenericArrayType array) {
			inner = Stream.of(array.getGenericComponentType());
		}
		else if (type instanceof Class<?> known && known.isArray()) {
			inner = Stream.of(known.getComponentType());
		}
		return Stream.concat(Stream.of(type), inner.flatMap(GenericTypes::parts));
	}

	/** Returns the type of a list with such elements. */
	public static Type listOf(Type element) {
		return new Parameterized(List.class, null, List.of(element));
	}

	/**
	 * Returns whether a class only stands for its permitted subclasses. An enum does not,
	 * although it is sealed if a constant has a body.
	 */
	public static boolean isSealedAndAbstract(Class<?> type) {
		return Modifier.isAbstract(type.getModifiers()) && !type.isEnum() && type.isSealed();
	}

	/**
	 * Returns the types for which a type stands: the permitted subclasses of a sealed
	 * one, at any depth and with its type arguments, or else only the type itself.
	 */
	public static List<Type> alternatives(Type type) {
		Class<?> raw = erase(type);
		if (!isSealedAndAbstract(raw)) {
			return List.of(type);
		}
		return Stream.of(raw.getPermittedSubclasses())
			.flatMap((subclass) -> alternatives(specialize(subclass, type)).stream())
			.distinct()
			.toList();
	}

	/** Gives a direct subclass the type arguments that follow from its parent. */
	private static Type specialize(Class<?> subclass, Type parent) {
		if (subclass.getTypeParameters().length == 0 || !(parent instanceof ParameterizedType)) {
			return subclass;
		}
		Map<Type, Type> values = new HashMap<>();
		supertypes(subclass).forEach((supertype) -> match(supertype, parent, values));
		Type declaration = new Parameterized(subclass, subclass.getDeclaringClass(),
				List.<Type>of(subclass.getTypeParameters()));
		return substitute(declaration, values, Set.of());
	}

	private static void match(Type pattern, Type actual, Map<Type, Type> values) {
		if (pattern instanceof TypeVariable<?>) {
			values.put(pattern, actual);
		}
		else if (pattern instanceof ParameterizedType expected && actual instanceof ParameterizedType found
				&& expected.getRawType().equals(found.getRawType())) {
			Type[] arguments = expected.getActualTypeArguments();
			for (int i = 0; i < arguments.length; i++) {
				match(bound(arguments[i]), bound(found.getActualTypeArguments()[i]), values);
			}
		}
	}

	private static Stream<Type> supertypes(Class<?> type) {
		return Stream.concat(Stream.ofNullable(type.getGenericSuperclass()), Stream.of(type.getGenericInterfaces()));
	}

	private record Parameterized(Class<?> raw, @Nullable Type owner,
			List<Type> arguments) implements ParameterizedType {

		@Override
		public Type getRawType() {
			return this.raw;
		}

		@Override
		public @Nullable Type getOwnerType() {
			return this.owner;
		}

		@Override
		public Type[] getActualTypeArguments() {
			return this.arguments.toArray(Type[]::new);
		}

		@Override
		public boolean equals(@Nullable Object other) {
			return other instanceof ParameterizedType that && this.raw.equals(that.getRawType())
					&& Objects.equals(this.owner, that.getOwnerType())
					&& Arrays.equals(getActualTypeArguments(), that.getActualTypeArguments());
		}

		@Override
		public int hashCode() {
			return this.arguments.hashCode() ^ Objects.hashCode(this.owner) ^ this.raw.hashCode();
		}

		@Override
		public String toString() {
			return this.arguments.stream()
				.map(Type::getTypeName)
				.collect(Collectors.joining(", ", this.raw.getName() + "<", ">"));
		}

	}

	private record GenericArray(Type component) implements GenericArrayType {

		@Override
		public Type getGenericComponentType() {
			return this.component;
		}

		@Override
		public boolean equals(@Nullable Object other) {
			return other instanceof GenericArrayType that && this.component.equals(that.getGenericComponentType());
		}

		@Override
		public int hashCode() {
			return this.component.hashCode();
		}

		@Override
		public String toString() {
			return this.component.getTypeName() + "[]";
		}

	}

}
