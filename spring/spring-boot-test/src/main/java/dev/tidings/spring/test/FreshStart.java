package dev.tidings.spring.test;

import org.springframework.test.context.TestContext;
import org.springframework.test.context.TestContextAnnotationUtils;
import org.springframework.test.context.support.AbstractTestExecutionListener;

/** Clears the messages and the tables of Tidings around each test that has {@link AutoConfigureTidings}. */
final class FreshStart extends AbstractTestExecutionListener {

    private static final String BEGUN = FreshStart.class.getName();

    /** Runs inside the listener of {@code @DirtiesContext} (3000), and outside the test's transaction (4000). */
    @Override
    public int getOrder() {
        return 3_900;
    }

    @Override
    public void beforeTestMethod(TestContext test) {
        if (!TestContextAnnotationUtils.hasAnnotation(test.getTestClass(), AutoConfigureTidings.class)) return;
        var messages = test.getApplicationContext().getBean(TestMessages.class);
        test.setAttribute(BEGUN, messages);
        messages.beginTest();
    }

    @Override
    public void afterTestMethod(TestContext test) {
        if (test.removeAttribute(BEGUN) instanceof TestMessages messages) messages.endTest();
    }
}
