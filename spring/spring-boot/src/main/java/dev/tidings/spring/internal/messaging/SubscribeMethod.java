package dev.tidings.spring.internal.messaging;

import dev.tidings.ConfigurationException;
import dev.tidings.ForwardedEvent;
import dev.tidings.Message;
import dev.tidings.RawData;
import dev.tidings.Transaction;
import dev.tidings.internal.records.RecordAdvice;
import dev.tidings.spi.MessageTypes;
import dev.tidings.spring.Subscribe;
import dev.tidings.spring.internal.transaction.AspectWatch;
import dev.tidings.spring.internal.transaction.DatabaseSelection;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletionStage;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.springframework.aop.scope.ScopedObject;
import org.springframework.aop.support.AopUtils;
import org.springframework.beans.factory.BeanFactory;
import org.springframework.beans.factory.annotation.BeanFactoryAnnotationUtils;
import org.springframework.beans.factory.config.ConfigurableBeanFactory;
import org.springframework.beans.factory.config.EmbeddedValueResolver;
import org.springframework.core.ResolvableType;
import org.springframework.core.annotation.AnnotatedElementUtils;
import org.springframework.core.annotation.MergedAnnotations;
import org.springframework.scheduling.annotation.Async;
import org.springframework.transaction.TransactionDefinition;
import org.springframework.transaction.TransactionManager;
import org.springframework.transaction.annotation.AnnotationTransactionAttributeSource;
import org.springframework.transaction.annotation.Transactional;
import org.springframework.transaction.interceptor.TransactionAttribute;

/**
 * A validated {@link Subscribe} method. It looks up its bean only when a message arrives, because the bean may need the
 * publisher, which does not exist yet.
 */
public final class SubscribeMethod implements MethodHandler {

    private static final Set<Integer> LEAVING_THE_TRANSACTION = Set.of(
            TransactionDefinition.PROPAGATION_REQUIRES_NEW,
            TransactionDefinition.PROPAGATION_NOT_SUPPORTED,
            TransactionDefinition.PROPAGATION_NEVER);

    private static final String PARAMETERS = "; a parameter must be a record with @EventType or @CommandType,"
            + " a sealed interface of such records, a Message of one, a List of either, or the Transaction";

    private enum Argument {
        DATA,
        MESSAGE,
        TRANSACTION
    }

    private final BeanFactory beans;
    private final String beanName;
    private final Class<?> beanClass;
    private final Method method;
    private final List<Argument> arguments;
    private final Class<?> type;
    private final boolean hasOwnTransactional;
    private final boolean takesList;
    private volatile @Nullable Object watched;

    private SubscribeMethod(BeanFactory beans, String beanName, Class<?> beanClass, Method method) {
        this.beans = beans;
        this.beanName = beanName;
        this.beanClass = beanClass;
        this.method = method;
        var annotations = MergedAnnotations.from(method, MergedAnnotations.SearchStrategy.TYPE_HIERARCHY);
        this.hasOwnTransactional = annotations.isPresent(Transactional.class)
                || annotations.isPresent("jakarta.transaction.Transactional");
        requireCallable();
        if (!isSink()) requireInTransaction();
        this.takesList = List.of(method.getParameterTypes()).contains(List.class);
        this.arguments = IntStream.range(0, method.getParameterCount())
                .mapToObj(this::argument)
                .toList();
        this.type = isSink() ? ForwardedEvent.class : handledType();
        if (isSink()) requireSinkFits();
        else requirePatternFits();
    }

    /** @throws ConfigurationException if the method cannot handle messages */
    static SubscribeMethod of(BeanFactory beans, String beanName, Class<?> beanClass, Method method) {
        return new SubscribeMethod(beans, beanName, beanClass, method);
    }

    Subscribe annotation() {
        var annotation = AnnotatedElementUtils.findMergedAnnotation(method, Subscribe.class);
        if (annotation == null) throw invalid("has lost its @Subscribe");
        return annotation;
    }

    boolean takesList() {
        return takesList;
    }

    /** Returns whether the method is the sink of a forwarder. */
    boolean isSink() {
        return List.of(method.getParameterTypes()).contains(ForwardedEvent.class);
    }

    boolean isOf(String bean) {
        return beanName.equals(bean);
    }

    /** Returns a record, an event class, a sealed interface of records, or {@link RawData}. */
    Class<?> type() {
        return type;
    }

    Class<?> declaringClass() {
        return method.getDeclaringClass();
    }

    /** @throws ConfigurationException if a proxy hides the method */
    void requireReachable() {
        var bean = beans.getBean(beanName);
        new OtherAnnotations(method, beanClass).check(bean);
        AspectWatch.addTo(bean, true);
        watched = bean;
        try {
            AopUtils.selectInvocableMethod(method, bean.getClass());
        } catch (IllegalStateException e) {
            throw invalid("is hidden by an interface proxy. Add it to the interface, or proxy the class");
        }
    }

    @Override
    @SuppressWarnings({"ReferenceEquality", "try"}) // equal proxies have their own advisors
    public void on(List<Message<Object>> messages, Transaction tx) throws Exception {
        var bean = beans.getBean(beanName);
        if (bean instanceof ScopedObject scoped) bean = scoped.getTargetObject();
        if (bean != watched) AspectWatch.addTo(bean, true);
        try (var unused = AspectWatch.Handling.begin(method, messages.size(), tx)) {
            invoke(bean, argumentsOf(messages, tx));
        }
    }

    @SuppressWarnings("unchecked") // the constructor has checked the return type
    CompletionStage<Void> send(ForwardedEvent event) throws Exception {
        return (CompletionStage<Void>) invoke(beans.getBean(beanName), event);
    }

    private Object invoke(Object bean, Object... values) throws Exception {
        var invocable = AopUtils.selectInvocableMethod(method, bean.getClass());
        invocable.setAccessible(true);
        try {
            return invocable.invoke(bean, values);
        } catch (InvocationTargetException e) {
            if (e.getCause() instanceof Error error) throw error;
            if (e.getCause() instanceof Exception exception) throw exception;
            throw e;
        }
    }

    /** Returns the class and the method: {@code com.example.Mails.welcome}. */
    @Override
    public String toString() {
        return beanClass.getName() + "." + method.getName();
    }

    private Object[] argumentsOf(List<Message<Object>> messages, Transaction tx) {
        return arguments.stream()
                .map(argument -> switch (argument) {
                    case DATA ->
                        takesList
                                ? new ArrayList<>(
                                        messages.stream().map(Message::data).toList())
                                : messages.getFirst().data();
                    case MESSAGE -> takesList ? new ArrayList<>(messages) : messages.getFirst();
                    case TRANSACTION -> tx;
                })
                .toArray();
    }

    private Argument argument(int index) {
        if (method.getParameterTypes()[index] == Transaction.class) return Argument.TRANSACTION;
        return element(index).resolve() == Message.class ? Argument.MESSAGE : Argument.DATA;
    }

    /** Returns the type of a parameter, or of its elements if it is a list. */
    private ResolvableType element(int index) {
        var parameter = ResolvableType.forMethodParameter(method, index, beanClass);
        return method.getParameterTypes()[index] == List.class ? parameter.getGeneric(0) : parameter;
    }

    private ResolvableType data(int index) {
        return arguments.get(index) == Argument.MESSAGE
                ? element(index).as(Message.class).getGeneric(0)
                : element(index);
    }

    private void requireCallable() {
        int modifiers = method.getModifiers();
        if (Modifier.isPrivate(modifiers) || Modifier.isStatic(modifiers) || Modifier.isFinal(modifiers))
            throw invalid("is " + Modifier.toString(modifiers) + "; it must be neither private, static nor final");
        if (isSink()) return;
        if (method.getReturnType() != void.class)
            throw invalid("returns " + method.getReturnType().getSimpleName() + "; it must return void");
        if (AnnotatedElementUtils.hasAnnotation(method, Async.class)
                || AnnotatedElementUtils.hasAnnotation(beanClass, Async.class))
            throw invalid("is @Async, so the message would count as handled too early. Remove @Async: handlers run on"
                    + " virtual threads anyway");
    }

    /** Returns the handler with its {@code @Transactional}. Spring itself applies that of another transaction manager. */
    MethodHandler handler() {
        var attribute = transactionAttribute();
        var database = beans.getBeanProvider(DatabaseSelection.class).getIfAvailable();
        if (attribute == null || database == null || !beans.containsBean("tidingsTransactions")) return this;
        var qualifier = attribute.getQualifier();
        var manager = qualifier == null || qualifier.isEmpty()
                ? beans.getBeanProvider(TransactionManager.class).getIfUnique()
                : BeanFactoryAnnotationUtils.qualifiedBeanOfType(beans, TransactionManager.class, qualifier);
        return manager == null || manager.equals(database.transactionManager())
                ? new DeclaredTransaction(this, attribute)
                : this;
    }

    boolean hasOwnTransactional() {
        return hasOwnTransactional;
    }

    private @Nullable TransactionAttribute transactionAttribute() {
        var source = new AnnotationTransactionAttributeSource(false);
        if (beans instanceof ConfigurableBeanFactory factory)
            source.setEmbeddedValueResolver(new EmbeddedValueResolver(factory));
        return source.getTransactionAttribute(method, beanClass);
    }

    private void requireInTransaction() {
        var attribute = transactionAttribute();
        if (attribute != null && LEAVING_THE_TRANSACTION.contains(attribute.getPropagationBehavior()))
            throw invalid("is @Transactional with a propagation that leaves the message's transaction. Remove it, or"
                    + " use REQUIRED");
    }

    private void requireSinkFits() {
        var result = ResolvableType.forMethodReturnType(method, beanClass).as(CompletionStage.class);
        if (method.getParameterCount() > 1 || result.resolveGeneric(0) != Void.class)
            throw invalid("takes a ForwardedEvent; it must take nothing else, and return a CompletionStage<Void> that"
                    + " completes when the other side has the event");
        if (annotation().exchange().length == 0
                || annotation().pattern().isEmpty()
                || annotation().routingKeys().length > 0)
            throw invalid("takes a ForwardedEvent; say which events it gets, such as exchange = \"order.events\","
                    + " pattern = \"#\", without routingKeys");
    }

    private void requirePatternFits() {
        if (type == RawData.class && takesList)
            throw invalid("takes a List of RawData; it must take one Message<RawData>");
        boolean hasExchange = annotation().exchange().length > 0;
        boolean hasPattern = !annotation().pattern().isEmpty();
        if (type == RawData.class && !(hasExchange && hasPattern))
            throw invalid("takes RawData; say which messages it gets, such as exchange = \"user.events\","
                    + " pattern = \"user.*\"");
        if (type == RawData.class && annotation().routingKeys().length > 0)
            throw invalid("takes RawData; use pattern instead of routingKeys");
        if (type != RawData.class && hasPattern) throw invalid("has a pattern; it must take a Message<RawData>");
    }

    private Class<?> handledType() {
        Class<?> found = null;
        for (int i = 0; i < arguments.size(); i++) {
            if (arguments.get(i) == Argument.TRANSACTION) continue;
            if (Stream.of(method.getParameters()[i].getAnnotations())
                            .anyMatch(each ->
                                    each.annotationType().getSimpleName().matches("Headers?"))
                    && !isMessage(i)
                    && arguments.stream()
                                    .filter(each -> each != Argument.TRANSACTION)
                                    .count()
                            > 1)
                throw invalid(
                        "has a parameter with @Header. Take a Message of the event instead, and call headers() on it");
            var type = messageType(i);
            if (found != null && !(type.isRecord() || type.isSealed()))
                throw invalid("cannot take " + type.getName() + " beside " + found.getName()
                        + "; it must take one message, and may take the Transaction");
            if (found != null) throw invalid("takes two messages; it must take one");
            found = type;
        }
        if (found == null) throw invalid("takes no message; it must take a record or a Message of it");
        return found;
    }

    private boolean isMessage(int index) {
        return arguments.get(index) == Argument.MESSAGE || data(index).toClass().isRecord();
    }

    private Class<?> messageType(int index) {
        var parameter = ResolvableType.forMethodParameter(method, index, beanClass);
        var resolved = data(index).resolve();
        if (resolved == RawData.class) return resolved;
        if (!annotation().pattern().isEmpty() && (resolved == null || !resolved.isRecord()))
            throw invalid("cannot take " + parameter + "; with a pattern, it must take a Message<RawData>");
        if (resolved == null) throw invalid("cannot take " + parameter + PARAMETERS);
        return resolved;
    }

    /** Runs later than the other checks, because beans declare the event classes. */
    void requireDeclared(MessageTypes eventClasses) {
        int index = Math.max(arguments.indexOf(Argument.DATA), arguments.indexOf(Argument.MESSAGE));
        var parameter = ResolvableType.forMethodParameter(method, index, beanClass);
        var data = data(index);
        if (eventClasses.all().stream().anyMatch(each -> each.javaClass() == type)
                && data.hasGenerics()
                && !data.hasUnresolvableGenerics())
            throw invalid(
                    "cannot take " + data
                            + ", because a mapper gets only the class. Declare and take a subclass that fixes the type arguments");
        try {
            eventClasses.resolve(List.of(type));
        } catch (ConfigurationException e) {
            var refusal = "cannot take " + parameter;
            if (type.isRecord() || type.isSealed()) throw invalid(refusal + ": " + e.getMessage(), e);
            throw invalid(refusal + PARAMETERS + RecordAdvice.on(type) + RecordAdvice.orEventClass(type));
        }
    }

    private ConfigurationException invalid(String what) {
        return new ConfigurationException("@Subscribe method " + this + " " + what + ".");
    }

    private ConfigurationException invalid(String what, ConfigurationException cause) {
        return new ConfigurationException("@Subscribe method " + this + " " + what, cause);
    }
}
