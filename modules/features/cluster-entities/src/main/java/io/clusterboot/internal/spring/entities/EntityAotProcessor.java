package io.clusterboot.internal.spring.entities;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;

import io.clusterboot.entities.EntityLifecycle;
import io.clusterboot.internal.spring.messaging.ClusterMessagingBeanRegistrationAotProcessor;
import io.clusterboot.spring.ClusterEntities;
import io.clusterboot.spring.ClusterEntity;
import org.jspecify.annotations.Nullable;

import org.springframework.aot.hint.MemberCategory;
import org.springframework.aot.hint.RuntimeHints;
import org.springframework.asm.ClassReader;
import org.springframework.asm.ClassVisitor;
import org.springframework.asm.MethodVisitor;
import org.springframework.asm.SpringAsmInfo;
import org.springframework.asm.Type;
import org.springframework.beans.factory.aot.BeanRegistrationAotContribution;
import org.springframework.beans.factory.aot.BeanRegistrationAotProcessor;
import org.springframework.beans.factory.support.RegisteredBean;
import org.springframework.util.ClassUtils;
import org.springframework.util.ReflectionUtils;

/**
 * Lets a native image host and call entities. The interface of an entity has no
 * annotation, so an application that only calls it shows it as a class literal, in a bean
 * that refers to {@link ClusterEntities}.
 */
final class EntityAotProcessor implements BeanRegistrationAotProcessor {

	@Override
	public @Nullable BeanRegistrationAotContribution processAheadOfTime(RegisteredBean bean) {
		Class<?> beanClass = ClassUtils.getUserClass(bean.getBeanClass());
		Set<Class<?>> types = new LinkedHashSet<>();
		ClusterEntity entity = EntityGuard.annotationOf(beanClass);
		if (entity != null && entity.value() != void.class) {
			types.add(entity.value());
		}
		if (usesEntities(beanClass)) {
			for (Class<?> type = beanClass; type != null
					&& type.getClassLoader() != null; type = type.getSuperclass()) {
				types.addAll(interfacesNamedBy(type));
			}
		}
		return (types.isEmpty() && entity == null) ? null : (generation, code) -> {
			types.forEach((type) -> register(type, generation.getRuntimeHints()));
			if (entity != null) {
				// the proxies of Spring invoke their targets by reflection
				generation.getRuntimeHints()
					.reflection()
					.registerType(EntityLifecycle.class, MemberCategory.INVOKE_PUBLIC_METHODS);
				// a host searches them for transaction managers
				ReflectionUtils.doWithFields(beanClass, generation.getRuntimeHints().reflection()::registerField);
			}
		};
	}

	private static boolean usesEntities(Class<?> bean) {
		Set<Class<?>> used = new HashSet<>();
		ReflectionUtils.doWithFields(bean, (field) -> used.add(field.getType()));
		ReflectionUtils.doWithMethods(bean, (method) -> used.addAll(List.of(method.getParameterTypes())));
		Stream.of(bean.getDeclaredConstructors())
			.forEach((constructor) -> used.addAll(List.of(constructor.getParameterTypes())));
		return used.contains(ClusterEntities.class);
	}

	private static List<Class<?>> interfacesNamedBy(Class<?> type) {
		ClassLiterals literals = new ClassLiterals();
		try (InputStream code = type.getResourceAsStream(ClassUtils.getClassFileName(type))) {
			// a generated class has no file
			if (code != null) {
				new ClassReader(code).accept(literals, ClassReader.SKIP_DEBUG);
			}
		}
		catch (IOException ex) {
			throw new UncheckedIOException("Cannot search " + type.getName() + " for the entities that it calls", ex);
		}
		return literals.names.stream()
			.filter((name) -> !name.startsWith("java.") && ClassUtils.isPresent(name, type.getClassLoader()))
			.<Class<?>>map((name) -> ClassUtils.resolveClassName(name, type.getClassLoader()))
			.filter(EntityInterface::canBeProxied)
			.toList();
	}

	private static void register(Class<?> type, RuntimeHints hints) {
		hints.proxies().registerJdkProxy(type);
		ClusterMessagingBeanRegistrationAotProcessor.registerService(type, hints.reflection());
	}

	private static final class ClassLiterals extends ClassVisitor {

		private final Set<String> names = new TreeSet<>();

		private ClassLiterals() {
			super(SpringAsmInfo.ASM_VERSION);
		}

		@Override
		public MethodVisitor visitMethod(int access, String name, String descriptor, @Nullable String signature,
				String @Nullable [] exceptions) {
			return new MethodVisitor(SpringAsmInfo.ASM_VERSION) {

				@Override
				public void visitLdcInsn(Object value) {
					if (value instanceof Type literal && literal.getSort() == Type.OBJECT) {
						ClassLiterals.this.names.add(literal.getClassName());
					}
				}

			};
		}

	}

}
