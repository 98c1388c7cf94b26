package dev.tidings.e2e.repository;

import static java.lang.reflect.Modifier.isAbstract;
import static java.lang.reflect.Modifier.isFinal;
import static java.lang.reflect.Modifier.isPublic;
import static java.lang.reflect.Modifier.isStatic;
import static java.util.stream.Collectors.joining;

import java.lang.annotation.ElementType;
import java.lang.annotation.Inherited;
import java.lang.annotation.Repeatable;
import java.lang.annotation.Retention;
import java.lang.annotation.Target;
import java.lang.reflect.Executable;
import java.lang.reflect.Field;
import java.lang.reflect.GenericDeclaration;
import java.lang.reflect.Member;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.lang.reflect.ParameterizedType;
import java.lang.reflect.Type;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;

/**
 * The facts about one type on which the source or the class files of a program can depend. Inherited members count, so
 * a method may move to a supertype.
 *
 * <p>The files of releases hold these texts: add new kinds of facts, but do not reword one.
 */
final class TypeFacts {

    static final String ALLOWS_SUBTYPES = "allows subtypes";

    /** The start of a fact that obliges programs: an abstract method, or an annotation element without a default. */
    static final String REQUIRES = "requires ";

    private static final Set<Class<?>> IMPLIED_SUPERTYPES = Set.of(Object.class, Enum.class, Record.class);
    private static final Set<String> OF_OBJECT = Set.of("equals(java.lang.Object)", "hashCode()", "toString()");

    private final Class<?> type;
    private final Set<String> facts = new TreeSet<>();

    private TypeFacts(Class<?> type) {
        this.type = type;
    }

    static Set<String> of(Class<?> type) {
        var reading = new TypeFacts(type);
        reading.addDeclaration();
        reading.addConstructors();
        reading.addFields();
        reading.addMethods();
        reading.addPatterns();
        if (type.isAnnotation()) reading.addAnnotationUse();
        return reading.facts;
    }

    private void addDeclaration() {
        facts.add(("declares " + modifiers(type.getModifiers()) + kind() + " " + typeParameters(type)).strip());
        if (allowsSubtypes()) facts.add(ALLOWS_SUBTYPES);
        supertypes(type)
                .filter(parent -> ApiTypes.includes(raw(parent)))
                .forEach(parent -> facts.add("extends " + parent.getTypeName()));
    }

    private void addConstructors() {
        visible(type.getDeclaredConstructors()).forEach(constructor -> {
            facts.add("has " + signature(constructor, "new"));
            if (isPublic(constructor.getModifiers()) && !isAbstract(type.getModifiers())) facts.add("allows new");
        });
    }

    private void addFields() {
        hierarchy()
                .filter(TypeFacts::isOurs)
                .flatMap(owner -> visible(owner.getDeclaredFields()))
                .filter(field -> !field.isEnumConstant())
                .forEach(field -> {
                    facts.add("has " + modifiers(field.getModifiers())
                            + field.getGenericType().getTypeName() + " " + field.getName());
                    if (!isFinal(field.getModifiers())) facts.add("allows writing " + field.getName());
                });
    }

    private void addMethods() {
        for (var method : methods()) {
            if (OF_OBJECT.contains(erased(method))) continue;
            int modifiers = method.getModifiers();
            if (isAbstract(modifiers) && method.getDefaultValue() == null) facts.add(REQUIRES + erased(method));
            if (!ApiTypes.isVisible(modifiers) || !isOurs(method.getDeclaringClass())) continue;
            facts.add("has " + signature(method, method.getGenericReturnType().getTypeName() + " " + method.getName()));
            if (!type.isInterface() && allowsSubtypes() && !isFinal(modifiers) && !isStatic(modifiers))
                facts.add("allows overriding " + erased(method));
        }
    }

    /** A switch without a default names all cases, and a record pattern names all components. */
    private void addPatterns() {
        if (type.isRecord()) {
            facts.add("has exactly the components ("
                    + list(Stream.of(type.getRecordComponents()).map(component -> component.getName())) + ")");
        } else if (type.isEnum()) {
            addCases(Stream.of(type.getFields()).filter(Field::isEnumConstant).map(Field::getName));
        } else if (type.isSealed()
                && isAbstract(type.getModifiers())
                && Stream.of(type.getPermittedSubclasses()).allMatch(ApiTypes::includes)) {
            addCases(Stream.of(type.getPermittedSubclasses()).map(Class::getSimpleName));
        }
    }

    private void addCases(Stream<String> cases) {
        facts.add("has exactly the cases (" + list(cases.sorted()) + ")");
    }

    private void addAnnotationUse() {
        var target = type.getAnnotation(Target.class);
        for (var place : target == null ? ElementType.values() : target.value()) facts.add("annotates " + place);
        var retention = type.getAnnotation(Retention.class);
        if (retention != null) facts.add("has the retention " + retention.value());
        if (type.isAnnotationPresent(Repeatable.class)) facts.add("allows repetition");
        if (type.isAnnotationPresent(Inherited.class)) facts.add("passes to subclasses");
    }

    private String kind() {
        if (type.isAnnotation()) return "annotation";
        return type.isInterface() ? "interface" : "class";
    }

    private boolean allowsSubtypes() {
        if (type.isSealed() || isFinal(type.getModifiers())) return false;
        return type.isInterface()
                || visible(type.getDeclaredConstructors()).findAny().isPresent();
    }

    /** Returns declared and inherited methods, without the overridden ones. */
    private Collection<Method> methods() {
        // getMethods() chooses among interfaces. It omits protected methods, and bridges those of a hidden superclass.
        var ofClasses = hierarchy()
                .filter(owner -> !owner.isInterface())
                .flatMap(owner -> Stream.of(owner.getDeclaredMethods()));
        var methods = new LinkedHashMap<String, Method>();
        Stream.concat(ofClasses, Stream.of(type.getMethods()))
                .filter(method -> !method.isSynthetic())
                .forEach(method -> methods.putIfAbsent(erased(method), method));
        return methods.values();
    }

    private Stream<Class<?>> hierarchy() {
        return Stream.concat(Stream.of(type), supertypes(type).map(TypeFacts::raw));
    }

    private static Stream<Type> supertypes(Class<?> type) {
        return Stream.concat(Stream.ofNullable(type.getGenericSuperclass()), Stream.of(type.getGenericInterfaces()))
                .filter(parent -> !IMPLIED_SUPERTYPES.contains(raw(parent)))
                .flatMap(parent -> Stream.concat(Stream.of(parent), supertypes(raw(parent))));
    }

    private static Class<?> raw(Type type) {
        return (Class<?>) (type instanceof ParameterizedType generic ? generic.getRawType() : type);
    }

    /** The members of other types depend on the version of the JDK or of a library. */
    private static boolean isOurs(Class<?> type) {
        return type.getName().startsWith("dev.tidings.");
    }

    private static <M extends Member> Stream<M> visible(M[] members) {
        return Stream.of(members).filter(member -> !member.isSynthetic() && ApiTypes.isVisible(member.getModifiers()));
    }

    /** Names the checked exceptions: a new one breaks callers, and a removed one breaks their catch blocks. */
    private static String signature(Executable member, String name) {
        var parameters = list(Stream.of(member.getGenericParameterTypes()).map(Type::getTypeName));
        var checked = list(Stream.of(member.getGenericExceptionTypes())
                .filter(thrown -> !isUnchecked(thrown))
                .map(Type::getTypeName)
                .sorted());
        return modifiers(member.getModifiers()) + typeParameters(member) + name
                + "(" + (member.isVarArgs() ? parameters.replaceFirst("\\[]$", "...") : parameters) + ")"
                + (checked.isEmpty() ? "" : " throws " + checked);
    }

    private static boolean isUnchecked(Type thrown) {
        return thrown instanceof Class<?> known
                && (RuntimeException.class.isAssignableFrom(known) || Error.class.isAssignableFrom(known));
    }

    private static String erased(Method method) {
        return method.getName() + "("
                + list(Stream.of(method.getParameterTypes()).map(Class::getTypeName)) + ")";
    }

    private static String modifiers(int modifiers) {
        return Modifier.toString(modifiers & (Modifier.PUBLIC | Modifier.PROTECTED | Modifier.STATIC)) + " ";
    }

    private static String typeParameters(GenericDeclaration declaration) {
        var parameters = list(Stream.of(declaration.getTypeParameters())
                .map(parameter -> parameter.getName() + " extends "
                        + Stream.of(parameter.getBounds())
                                .map(Type::getTypeName)
                                .collect(joining(" & "))));
        return parameters.isEmpty() ? "" : "<" + parameters + "> ";
    }

    private static String list(Stream<String> items) {
        return items.collect(joining(", "));
    }
}
