package dev.tidings.console.web;

import dev.tidings.internal.text.Escapes;
import gg.jte.ContentType;
import gg.jte.TemplateEngine;
import gg.jte.html.OwaspHtmlTemplateOutput;
import gg.jte.output.StringOutput;
import java.util.Map;
import org.jspecify.annotations.Nullable;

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
        engine.render(template, parameters, new VisibleText(output));
        return output.toString();
    }

    /** Shows hidden characters as escapes. The values of a form stay exact, because they select rows. */
    private static final class VisibleText extends OwaspHtmlTemplateOutput {
        private boolean isFormValue;

        VisibleText(StringOutput output) {
            super(output);
        }

        @Override
        public void setContext(@Nullable String tag, @Nullable String attribute) {
            isFormValue = "value".equals(attribute);
            super.setContext(tag, attribute);
        }

        @Override
        public void writeUserContent(@Nullable String text) {
            if (text != null) super.writeUserContent(isFormValue ? text : Escapes.shown(text));
        }
    }
}
