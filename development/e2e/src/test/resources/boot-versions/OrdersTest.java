package org.example.orders;

import dev.tidings.spring.test.AutoConfigureTidings;
import dev.tidings.spring.test.TestMessages;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.test.context.SpringBootTest;
import org.springframework.test.annotation.DirtiesContext;
import org.springframework.test.context.TestContextManager;

/** A user's test. It drives Spring's test framework itself, because the versions of Boot differ in their JUnit. */
@SpringBootTest
@AutoConfigureTidings
@DirtiesContext
public class OrdersTest {

    @Autowired
    TestMessages messages;

    public static void run() throws Exception {
        var spring = new TestContextManager(OrdersTest.class);
        var test = new OrdersTest();
        var method = OrdersTest.class.getMethod("aPackedParcelIsSent");
        spring.beforeTestClass();
        spring.prepareTestInstance(test);
        spring.beforeTestMethod(test, method);
        test.aPackedParcelIsSent();
        spring.afterTestMethod(test, method, null);
        spring.afterTestClass();
    }

    public void aPackedParcelIsSent() {
        messages.deliver(new Parcels.Packed(-1));
        messages.awaitHandled();
        System.out.println("In a test: " + messages.published(Parcels.Sent.class));
    }
}
