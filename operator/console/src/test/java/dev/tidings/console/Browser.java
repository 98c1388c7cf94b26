package dev.tidings.console;

import static java.util.Objects.requireNonNull;

import java.io.File;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.logging.Level;
import org.openqa.selenium.OutputType;
import org.openqa.selenium.chrome.ChromeDriver;
import org.openqa.selenium.chrome.ChromeDriverService;
import org.openqa.selenium.chrome.ChromeOptions;
import org.openqa.selenium.logging.LogEntry;
import org.openqa.selenium.logging.LogType;
import org.openqa.selenium.logging.LoggingPreferences;

/** Headless Chromium. Both programs come from the PATH, so Selenium downloads and reports nothing. */
public final class Browser implements AutoCloseable {

    private static final int HEIGHT = 800;

    private final ChromeDriver driver;
    private URI root = URI.create("about:blank");
    private int width = 1280;

    private Browser(ChromeDriver driver) {
        this.driver = driver;
    }

    static Browser start() {
        var options = new ChromeOptions()
                .setBinary(program("chromium"))
                .addArguments(
                        "--headless",
                        "--disable-gpu",
                        "--disable-quic",
                        "--no-first-run",
                        "--disable-background-networking",
                        "--disable-component-update",
                        "--disable-sync",
                        "--disable-dev-shm-usage",
                        "--no-proxy-server",
                        "--hide-scrollbars",
                        "--host-resolver-rules=MAP * ~NOTFOUND, EXCLUDE 127.0.0.1");
        if ("root".equals(System.getProperty("user.name"))) options.addArguments("--no-sandbox");
        var logs = new LoggingPreferences();
        logs.enable(LogType.BROWSER, Level.WARNING);
        options.setCapability("goog:loggingPrefs", logs);
        var service = new ChromeDriverService.Builder()
                .usingDriverExecutable(program("chromedriver"))
                .usingAnyFreePort()
                .build();
        return new Browser(new ChromeDriver(service, options));
    }

    /** Returns a program of the PATH. */
    public static File program(String name) {
        return Arrays.stream((System.getenv("PATH") + File.pathSeparator + "/usr/sbin").split(File.pathSeparator))
                .map(directory -> new File(directory, name))
                .filter(File::canExecute)
                .findFirst()
                .orElseThrow(() -> new IllegalStateException(name + " is not on the PATH"));
    }

    public ChromeDriver driver() {
        return driver;
    }

    public void logIn(URI root, URI link) {
        this.root = root;
        size(1280).dark(false);
        driver.get(link.toString());
        complaints();
    }

    /** Leaves the page, so that it stops polling. */
    void leave() {
        driver.get("about:blank");
    }

    public Browser open(String address) {
        driver.get(root.resolve(address).toString());
        return this;
    }

    public Browser size(int width) {
        this.width = width;
        resize(HEIGHT);
        return this;
    }

    public Browser dark(boolean isDark) {
        var scheme = Map.of("name", "prefers-color-scheme", "value", isDark ? "dark" : "light");
        driver.executeCdpCommand("Emulation.setEmulatedMedia", Map.of("features", List.of(scheme)));
        return this;
    }

    /** Returns the warnings and errors since the last call: of scripts, of the CSP, and of failed requests. */
    public List<String> complaints() {
        return driver.manage().logs().get(LogType.BROWSER).getAll().stream()
                .map(LogEntry::getMessage)
                .toList();
    }

    /** Saves the page, up to 3,000 px of its height, as {@code target/screenshots/NAME.png}. */
    public Path screenshot(String name) {
        var height = (Number) requireNonNull(driver.executeScript("return document.documentElement.scrollHeight"));
        resize(Math.min(3000, height.intValue()));
        try {
            var directory = Files.createDirectories(Path.of("target", "screenshots"));
            return Files.write(directory.resolve(name + ".png"), driver.getScreenshotAs(OutputType.BYTES));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        } finally {
            resize(HEIGHT);
        }
    }

    private void resize(int height) {
        driver.executeCdpCommand(
                "Emulation.setDeviceMetricsOverride",
                Map.of("width", width, "height", height, "deviceScaleFactor", 1, "mobile", false));
    }

    @Override
    public void close() {
        driver.quit();
    }
}
