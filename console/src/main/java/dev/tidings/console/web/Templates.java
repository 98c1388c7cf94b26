package dev.tidings.console.web;

import gg.jte.ContentType;
import gg.jte.TemplateEngine;
import gg.jte.output.StringOutput;
import java.util.Map;

/** The templates that the build has compiled. They escape each value for its place in the HTML. */
final class Templates {

    private final TemplateEngine engine;

    Templates() {
        var thread = Thread.currentThread();
        var before = thread.getContextClassLoader();
        var own = Templates.class.getClassLoader();
        // jte loads templates with the thread's loader, which may not see into a Spring Boot jar.
        thread.setContextClassLoader(own);
        try {
            engine = TemplateEngine.createPrecompiled(null, ContentType.Html, own, "dev.tidings.console.templates");
        } finally {
            thread.setContextClassLoader(before);
        }
    }

    String render(String template, Map<String, Object> parameters) {
        var output = new StringOutput();
        engine.render(template, parameters, output);
        return output.toString();
    }
}
