package dev.tidings.spring.internal.messaging;

import dev.tidings.Message;
import dev.tidings.Subscription;
import dev.tidings.Transaction;
import dev.tidings.internal.transaction.OwnedTransaction;
import dev.tidings.internal.transaction.PostgresDriver;
import dev.tidings.internal.transaction.RestorePoint;
import dev.tidings.internal.transaction.TransactionSettings;
import dev.tidings.spi.DatabaseOutage;
import dev.tidings.spring.internal.transaction.AdvisedCall;
import dev.tidings.spring.internal.transaction.SpringTransaction;
import dev.tidings.spring.internal.transaction.TransactionalPublisher;
import java.sql.Statement;
import java.time.Duration;
import java.util.List;
import org.aopalliance.intercept.MethodInterceptor;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.aop.framework.ProxyFactory;
import org.springframework.transaction.TransactionDefinition;
import org.springframework.transaction.interceptor.NoRollbackRuleAttribute;
import org.springframework.transaction.interceptor.RollbackRuleAttribute;
import org.springframework.transaction.interceptor.RuleBasedTransactionAttribute;
import org.springframework.transaction.interceptor.TransactionAttribute;

/**
 * The {@code @Transactional} of a {@code Subscribe} method. Spring ignores its attributes, because the method joins the
 * transaction of its message. So Tidings applies them.
 */
final class DeclaredTransaction implements MethodHandler, TransactionSettings.Declared {

    private static final Logger log = LoggerFactory.getLogger(Subscription.class);

    private static final String ENTER = "savepoint " + OwnedTransaction.OWN_SAVEPOINT + "; set transaction read only";
    private static final String LEAVE = "release " + OwnedTransaction.OWN_SAVEPOINT;

    private final SubscribeMethod method;
    private final TransactionAttribute attribute;
    private final List<RollbackRuleAttribute> noRollback;

    DeclaredTransaction(SubscribeMethod method, TransactionAttribute attribute) {
        this.method = method;
        this.attribute = attribute;
        var declared = attribute instanceof RuleBasedTransactionAttribute rules
                ? rules.getRollbackRules().stream()
                        .filter(NoRollbackRuleAttribute.class::isInstance)
                        .toList()
                : List.<RollbackRuleAttribute>of();
        this.noRollback = declared.stream()
                .filter(rule -> rule.getDepth(new RuntimeException()) < 0)
                .toList();
        // A class often has them for its queries, beside handlers that write.
        if (!method.hasOwnTransactional() && (attribute.isReadOnly() || !declared.isEmpty()))
            log.warn(
                    "readOnly and noRollbackFor of a class do not apply to its handler {}; put @Transactional on the method",
                    method);
        else if (!noRollback.equals(declared))
            log.warn("noRollbackFor of all exceptions does not apply to {}: it would drop each failed message", method);
    }

    @Override
    public TransactionSettings transactionSettings() {
        var isolation = switch (attribute.getIsolationLevel()) {
            case TransactionDefinition.ISOLATION_SERIALIZABLE -> "serializable";
            case TransactionDefinition.ISOLATION_REPEATABLE_READ -> "repeatable read";
            case TransactionDefinition.ISOLATION_DEFAULT -> null;
            default -> "read committed";
        };
        return new TransactionSettings(
                isolation, attribute.getTimeout() > 0 ? Duration.ofSeconds(attribute.getTimeout()) : null);
    }

    @Override
    public void on(List<Message<Object>> messages, Transaction tx) throws Exception {
        if (!method.hasOwnTransactional()) method.on(messages, tx);
        else if (attribute.isReadOnly() && PostgresDriver.isPostgres(tx.connection())) readOnly(messages, tx);
        else byRollbackRules(messages, tx);
    }

    /** The mode ends with the savepoint, so that the inbox and the outbox can be written. */
    private void readOnly(List<Message<Object>> messages, Transaction tx) throws Exception {
        try (var statement = tx.connection().createStatement()) {
            statement.execute(ENTER);
            TransactionalPublisher.<Object>bindingAroundLists(this::byRollbackRules)
                    .on(messages, writing(tx, statement));
            var current = SpringTransaction.writing();
            if (current != null) current.writeChanges();
            statement.execute(LEAVE);
        } catch (Exception e) {
            if (!DatabaseOutage.isReadOnly(e)) throw e;
            var refusal = new IllegalStateException(method + " writes, but is @Transactional(readOnly = true).");
            refusal.addSuppressed(e); // as a cause, it would look like a standby
            throw refusal;
        }
    }

    /** Leaves the mode for each publish, which may store a key or a scheduled message. */
    private static Transaction writing(Transaction tx, Statement statement) {
        var factory = new ProxyFactory(tx);
        factory.addAdvice((MethodInterceptor) call -> {
            if (call.getArguments().length == 0) return call.proceed();
            var owner = AdvisedCall.ownerOf(tx);
            if (owner != null) owner.restorePoints().forEach(RestorePoint::withoutSavepoint); // they end with the mode
            statement.execute(LEAVE);
            var result = call.proceed();
            statement.execute(ENTER);
            return result;
        });
        return (Transaction) factory.getProxy();
    }

    private void byRollbackRules(List<Message<Object>> messages, Transaction tx) throws Exception {
        try {
            method.on(messages, tx);
        } catch (Exception e) {
            if (attribute.rollbackOn(e) || noRollback.stream().allMatch(rule -> rule.getDepth(e) < 0)) throw e;
            if (!AdvisedCall.tolerate(e, messages.size(), AdvisedCall.ownerOf(tx))) throw e;
        }
    }
}
