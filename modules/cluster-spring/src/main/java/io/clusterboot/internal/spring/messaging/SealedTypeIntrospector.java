package io.clusterboot.internal.spring.messaging;

import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import java.util.stream.Collectors;

import com.fasterxml.jackson.annotation.JsonTypeInfo;
import io.clusterboot.internal.messaging.GenericTypes;
import io.clusterboot.messaging.MessageNames;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.DatabindContext;
import tools.jackson.databind.DeserializationContext;
import tools.jackson.databind.JavaType;
import tools.jackson.databind.SerializationContext;
import tools.jackson.databind.annotation.JsonDeserialize;
import tools.jackson.databind.annotation.JsonSerialize;
import tools.jackson.databind.cfg.MapperConfig;
import tools.jackson.databind.introspect.Annotated;
import tools.jackson.databind.introspect.AnnotatedClass;
import tools.jackson.databind.introspect.AnnotatedMethod;
import tools.jackson.databind.introspect.NopAnnotationIntrospector;
import tools.jackson.databind.jsontype.NamedType;
import tools.jackson.databind.jsontype.TypeDeserializer;
import tools.jackson.databind.jsontype.TypeIdResolver;
import tools.jackson.databind.jsontype.TypeSerializer;
import tools.jackson.databind.jsontype.impl.StdTypeResolverBuilder;
import tools.jackson.databind.jsontype.impl.TypeIdResolverBase;

/**
 * Lets Jackson write the name of the subclass wherever a sealed type is declared, and
 * read it. Where the subclass itself is declared, its JSON has no name.
 */
final class SealedTypeIntrospector extends NopAnnotationIntrospector {

	private static final JsonTypeInfo.Value NAMES = JsonTypeInfo.Value.construct(JsonTypeInfo.Id.CUSTOM,
			JsonTypeInfo.As.PROPERTY, "@type", null, false, true);

	private static final JsonTypeInfo.Value NO_NAMES = JsonTypeInfo.Value.construct(JsonTypeInfo.Id.NONE, null, null,
			null, false, null);

	private final Predicate<Class<?>> needsNames;

	/**
	 * Creates the introspector.
	 * @param needsNames selects the sealed types that Jackson cannot read otherwise
	 */
	SealedTypeIntrospector(Predicate<Class<?>> needsNames) {
		this.needsNames = needsNames;
	}

	@Override
	public @Nullable Object findTypeResolverBuilder(MapperConfig<?> config, Annotated annotated) {
		return (annotated instanceof AnnotatedClass && this.needsNames.test(annotated.getRawType())) ? new WithNames()
				: null;
	}

	/** A property that states how it is read or written keeps that format. */
	@Override
	public JsonTypeInfo.@Nullable Value findPolymorphicTypeInfo(MapperConfig<?> config, Annotated annotated) {
		if (annotated instanceof AnnotatedClass
				|| !(annotated.hasAnnotation(JsonDeserialize.class) || annotated.hasAnnotation(JsonSerialize.class))) {
			return null;
		}
		JavaType type = (annotated instanceof AnnotatedMethod setter && setter.getParameterCount() == 1)
				? setter.getParameterType(0) : annotated.getType();
		JavaType value = type.hasContentType() ? type.getContentType() : type;
		return this.needsNames.test(value.getRawClass()) ? NO_NAMES : null;
	}

	/** Overrides all that would use the settings of an annotation, as there is none. */
	private static final class WithNames extends StdTypeResolverBuilder {

		@Override
		public StdTypeResolverBuilder init(JsonTypeInfo.@Nullable Value settings, @Nullable TypeIdResolver resolver) {
			return this;
		}

		@Override
		public StdTypeResolverBuilder withDefaultImpl(Class<?> defaultType) {
			return this;
		}

		@Override
		public TypeSerializer buildTypeSerializer(SerializationContext context, JavaType type,
				Collection<NamedType> subtypes) {
			return standard(type).buildTypeSerializer(context, type, subtypes);
		}

		@Override
		public TypeDeserializer buildTypeDeserializer(DeserializationContext context, JavaType type,
				Collection<NamedType> subtypes) {
			return standard(type).buildTypeDeserializer(context, type, subtypes);
		}

		private static StdTypeResolverBuilder standard(JavaType type) {
			return new StdTypeResolverBuilder().init(NAMES, new SubclassNames(type));
		}

	}

	/**
	 * The names of the permitted subclasses. A received name is only looked up here, so
	 * it never loads a class. Subclasses that share a name use that of their class.
	 */
	private static final class SubclassNames extends TypeIdResolverBase {

		private final JavaType sealed;

		private final Map<Class<?>, String> written = new LinkedHashMap<>();

		private final Map<String, Class<?>> accepted = new LinkedHashMap<>();

		private SubclassNames(JavaType sealed) {
			this.sealed = sealed;
			Map<String, List<Class<?>>> byName = GenericTypes.alternatives(sealed.getRawClass())
				.stream()
				.<Class<?>>map(GenericTypes::erase)
				.collect(Collectors.groupingBy(MessageNames::of, LinkedHashMap::new, Collectors.toList()));
			byName.forEach((name, subclasses) -> subclasses.forEach((subclass) -> {
				String unique = (subclasses.size() == 1) ? name : subclass.getName();
				this.written.put(subclass, unique);
				this.accepted.put(unique, subclass);
				this.accepted.put(subclass.getName(), subclass);
			}));
		}

		@Override
		public String idFromValue(DatabindContext context, Object value) {
			return idFromValueAndType(context, value, value.getClass());
		}

		@Override
		public String idFromValueAndType(DatabindContext context, @Nullable Object value, Class<?> type) {
			Class<?> actual = (value != null) ? value.getClass() : type;
			String name = this.written.get((value instanceof Enum<?> constant) ? constant.getDeclaringClass() : actual);
			if (name == null) {
				throw new IllegalArgumentException(actual.getName() + " would not arrive as it is, because "
						+ this.sealed.getRawClass().getName() + " permits only " + getDescForKnownTypeIds());
			}
			return name;
		}

		@Override
		public JavaType typeFromId(DatabindContext context, String name) {
			Class<?> subclass = this.accepted.get(name);
			if (subclass == null) {
				throw new IllegalArgumentException(this.sealed.getRawClass().getName() + " permits "
						+ getDescForKnownTypeIds() + " and not '" + name + "'");
			}
			return context.constructSpecializedType(this.sealed, subclass);
		}

		@Override
		public String getDescForKnownTypeIds() {
			return this.written.values().toString();
		}

		@Override
		public JsonTypeInfo.Id getMechanism() {
			return JsonTypeInfo.Id.CUSTOM;
		}

	}

}
