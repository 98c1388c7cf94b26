package dev.tidings.spring.test;

import org.aopalliance.intercept.MethodInterceptor;
import org.springframework.aop.framework.ProxyFactory;

/** Wrappers of ports. A proxy also forwards default methods, which a class would have to list. */
final class Ports {

    private Ports() {}

    static <T> T intercepted(Class<T> port, T target, MethodInterceptor interceptor) {
        var factory = new ProxyFactory(target);
        factory.addAdvice(interceptor);
        return port.cast(factory.getProxy(target.getClass().getClassLoader()));
    }
}
