package dev.tidings.spring;

import org.springframework.util.ClassUtils;

/** The optional libraries beside the starter. */
final class ClassPath {

    private ClassPath() {}

    static boolean has(String type) {
        return ClassUtils.isPresent(type, ClassPath.class.getClassLoader());
    }
}
