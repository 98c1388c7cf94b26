package dev.tidings.spring.test;

import dev.tidings.spring.TidingsAutoConfiguration;
import java.lang.annotation.Documented;
import java.lang.annotation.ElementType;
import java.lang.annotation.Inherited;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;
import org.springframework.boot.autoconfigure.ImportAutoConfiguration;
import org.springframework.context.annotation.Import;

/**
 * Runs Tidings in a {@code @SpringBootTest} or in a slice such as {@code @DataJpaTest}, and adds the bean
 * {@link TestMessages}. Outbox, inbox, retries, sagas and projections are the real ones.
 *
 * <ul>
 *   <li>An {@link dev.tidings.testkit.memory.InMemoryBroker}, which is a bean too, replaces the application's broker.
 *   <li>Each application context creates its own schema for the tables of Tidings, and drops it when it closes. So
 *       cached contexts on one database do not take each other's work. Other schemas stay as they are.
 *   <li>Each test begins with empty queues and empty tables of Tidings. Tests that share a context run one at a time.
 *   <li>Retries, scheduled messages and timers of sagas wait for {@link TestMessages#makeDue()}. Recurring messages
 *       never tick: deliver their record instead.
 * </ul>
 *
 * <p>The context does not start if the application defines its own {@code Tidings} or {@code Store} bean.
 *
 * <p>The database user needs the right to create schemas. The schema of a killed JVM is dropped after a day. Your own
 * clocks and circuit breakers keep the real time. A slice ignores the settings of queues whose handlers it lacks.
 */
@Documented
@Inherited
@Retention(RetentionPolicy.RUNTIME)
@Target(ElementType.TYPE)
@ImportAutoConfiguration(TidingsAutoConfiguration.class)
@Import(TestBeans.class)
public @interface AutoConfigureTidings {}
