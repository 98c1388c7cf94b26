package dev.tidings.spring.internal.rabbitmq;

import com.rabbitmq.client.ShutdownSignalException;
import dev.tidings.BrokerStatus;
import dev.tidings.internal.text.LogText;
import dev.tidings.spi.Broker;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import org.aopalliance.intercept.MethodInterceptor;
import org.aopalliance.intercept.MethodInvocation;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.amqp.AmqpAuthenticationException;
import org.springframework.amqp.core.AmqpAdmin;
import org.springframework.amqp.rabbit.core.RabbitAdmin;
import org.springframework.aop.framework.ProxyFactory;
import org.springframework.beans.factory.BeanFactory;
import org.springframework.core.NestedExceptionUtils;

/**
 * Declares the application's {@code Queue}, {@code Exchange} and {@code Binding} beans before Tidings connects. Spring
 * AMQP does that with its first connection, and a service without listeners opens none. An event that left earlier
 * would miss these queues.
 */
final class KeptDeclarations implements MethodInterceptor {

    private static final Logger log = LoggerFactory.getLogger(KeptDeclarations.class);

    private final Broker broker;
    private final BeanFactory beans;
    private final boolean hasSameAddress;
    private final CountDownLatch closed = new CountDownLatch(1);
    private final AtomicBoolean hasBegun = new AtomicBoolean();
    private volatile @Nullable BrokerStatus waiting;

    private KeptDeclarations(Broker broker, BeanFactory beans, boolean hasSameAddress) {
        this.broker = broker;
        this.beans = beans;
        this.hasSameAddress = hasSameAddress;
    }

    /** @param hasSameAddress false if Spring AMQP may have a broker that no longer exists, for which nobody must wait */
    static Broker before(Broker broker, BeanFactory beans, boolean hasSameAddress) {
        var factory = new ProxyFactory(broker);
        factory.addAdvice(new KeptDeclarations(broker, beans, hasSameAddress));
        return (Broker) factory.getProxy();
    }

    @Override
    @SuppressWarnings("NullAway") // a method without a result returns null
    public @Nullable Object invoke(MethodInvocation call) throws Throwable {
        var method = call.getMethod().getName();
        var status = waiting;
        if (method.equals("status") && status != null && closed.getCount() > 0) return status;
        if (method.equals("close")) closed.countDown();
        if (!method.equals("start")) return call.proceed();
        if (!hasBegun.getAndSet(true)) begin();
        return null;
    }

    /** Boot declares its bean as an {@code AmqpAdmin}. */
    private void begin() {
        var admins = beans.getBeanProvider(AmqpAdmin.class).stream()
                .filter(each -> each instanceof RabbitAdmin admin && admin.isAutoStartup())
                .toList();
        waiting = new BrokerStatus.Disconnected("Spring AMQP has not declared its queues yet");
        Thread.ofVirtual().name("tidings-kept-declarations").start(() -> {
            try {
                while (!declare(admins) && !closed.await(waiting == null ? 30 : 2, TimeUnit.SECONDS)) {}
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
            } finally {
                connect();
            }
        });
    }

    private boolean declare(List<AmqpAdmin> admins) {
        try {
            admins.forEach(AmqpAdmin::initialize);
            return true;
        } catch (RuntimeException e) {
            var cause = NestedExceptionUtils.getMostSpecificCause(e);
            log.warn("cannot declare the queues and exchanges of Spring AMQP; retrying: {}", LogText.of(cause));
            boolean isRefused = e instanceof AmqpAuthenticationException
                    || (cause instanceof ShutdownSignalException signal && signal.getReason() != null);
            if (isRefused || !hasSameAddress) connect();
            return false;
        }
    }

    private void connect() {
        broker.start();
        waiting = null;
    }
}
