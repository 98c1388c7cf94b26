package dev.tidings.spring.internal.properties;

import org.springframework.util.ClassUtils;

/** The optional libraries beside the starter. */
public final class ClassPath {

    private ClassPath() {}

    public static boolean has(String type) {
        return ClassUtils.isPresent(type, ClassPath.class.getClassLoader());
    }
}
