package dev.tidings.console;

import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.tidings.console.web.Role;
import dev.tidings.fixtures.Checkout;
import dev.tidings.testkit.rabbit.FreePort;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.regex.Pattern;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;
import org.openqa.selenium.By;
import org.openqa.selenium.Cookie;

/** The console under {@code /a/b/}, with the settings of nginx that the documentation shows. */
@Tag("nginx")
@ExtendWith(TestConsole.Extension.class)
@Tag("release-browser")
class NginxTest {

    private static final Path GUIDE = Checkout.file("docs/operations/console.md");

    private URI root;
    private Process nginx;

    @BeforeEach
    void start(TestConsole console, @TempDir Path directory) throws IOException {
        MarkedRows.fill(console.database());
        int port = FreePort.take();
        root = URI.create("http://127.0.0.1:" + port + "/a/b/");
        console.configure(builder -> builder.publicAddress(root));
        var documented = Pattern.compile("location /a/b/ \\{[^}]*}")
                .matcher(Files.readString(GUIDE))
                .results()
                .findFirst()
                .orElseThrow()
                .group();
        var location = documented.replace(":3000", ":" + console.standalone().port());
        var settings = Files.writeString(directory.resolve("nginx.conf"), """
            daemon off; master_process off; pid nginx.pid; events {}
            http {
                access_log off;
                client_body_temp_path body; proxy_temp_path proxy;
                fastcgi_temp_path fastcgi; uwsgi_temp_path uwsgi; scgi_temp_path scgi;
                server { listen 127.0.0.1:%d; %s location / { return 418; } }
            }""".formatted(port, location));
        nginx = new ProcessBuilder(
                        Browser.program("nginx").toString(),
                        "-p",
                        directory.toString(),
                        "-e",
                        "stderr",
                        "-c",
                        settings.toString())
                .redirectErrorStream(true)
                .redirectOutput(directory.resolve("nginx.log").toFile())
                .start();
        await().ignoreExceptions().until(() -> console.stranger().get("./").status() == 401);
    }

    @AfterEach
    void stop() throws InterruptedException {
        nginx.destroy();
        nginx.waitFor();
    }

    @Test
    void every_link_and_form_stays_under_the_prefix(TestConsole console) {
        var replies = Crawl.of(console.operator(), root, "./");

        assertThat(replies).hasSizeGreaterThan(20);
        assertThat(replies.stream().flatMap(reply -> reply.html().select("form").stream()))
                .allSatisfy(form -> assertThat(form.absUrl("action")).startsWith(root.toString()));
    }

    /** Over plain HTTP to another machine, a browser sends only {@code Origin}, as this visitor does. */
    @Test
    void an_action_is_accepted_and_leads_back_under_the_prefix(TestConsole console) {
        var form = console.operator().page("failed/orders/1").expectFirst("form[action$=discard]");

        var reply = console.operator().submit(form, "why", "a test");

        assertThat(reply.ok().address().toString()).startsWith(root + "failed");
        assertThat(reply.notice()).isNotEmpty();
        assertThat(console.database().count("select count(*) from orders.operator_audit where why = 'a test'"))
                .isOne();
    }

    @Test
    @Tag("chromium")
    void a_browser_logs_in_and_out_and_keeps_its_cookie_under_the_prefix(TestConsole console) {
        var browser = console.browser(Role.OPERATOR).open("failed/orders/1");
        var driver = browser.driver();

        assertThat(driver.manage().getCookies()).extracting(Cookie::getPath).contains("/a/b");
        assertThat(browser.complaints()).isEmpty();

        driver.findElement(By.cssSelector("[aria-label='Log out']")).click();

        await().until(() -> requireNonNull(driver.getTitle()).startsWith("Log in"));
        assertThat(driver.getCurrentUrl()).isEqualTo(root.toString());
        assertThat(driver.manage().getCookies()).extracting(Cookie::getPath).doesNotContain("/a/b");
    }
}
