package io.clusterboot.messaging;

import java.lang.invoke.MethodType;
import java.lang.reflect.GenericArrayType;
import java.lang.reflect.ParameterizedType;
import java.lang.reflect.Type;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * Determines the names of payload types on the wire.
 */
public final class MessageNames {

	private static final List<Class<?>> COLLECTIONS = List.of(List.class, Set.class, Map.class);

	private static final ClassValue<String> NAMES = new ClassValue<>() {

		@Override
		protected String computeValue(Class<?> payload) {
			Class<?> type = named(payload);
			MessageName name = type.getAnnotation(MessageName.class);
			return (name != null) ? name.value() : simpleName(type);
		}

		/**
		 * A primitive payload travels as an object, and an enum constant with a body has
		 * a class without a name.
		 */
		private Class<?> named(Class<?> type) {
			return type.isAnonymousClass() ? named(type.getSuperclass())
					: MethodType.methodType(type).wrap().returnType();
		}

		/** The sender of an ask need not know which kind of list it gets. */
		private String simpleName(Class<?> type) {
			return COLLECTIONS.stream()
				.filter((collection) -> collection.isAssignableFrom(type))
				.findFirst()
				.<Class<?>>map((collection) -> collection)
				.orElse(type)
				.getSimpleName();
		}

	};

	private MessageNames() {
	}

	/**
	 * Returns the name of a type on the wire.
	 * @param type the type
	 * @return the value of {@link MessageName}, or the simple name; lists, sets and maps
	 * have the names of their interfaces
	 */
	public static String of(Type type) {
		if (type instanceof Class<?> known) {
			return NAMES.get(known);
		}
		if (type instanceof GenericArrayType array) {
			return componentName(array.getGenericComponentType()) + "[]";
		}
		return (type instanceof ParameterizedType generic) ? of(generic.getRawType()) : type.getTypeName();
	}

	private static String componentName(Type component) {
		return (component instanceof ParameterizedType generic) ? ((Class<?>) generic.getRawType()).getSimpleName()
				: of(component);
	}

}
