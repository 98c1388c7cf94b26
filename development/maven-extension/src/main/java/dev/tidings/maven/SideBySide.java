package dev.tidings.maven;

import java.io.File;
import java.util.Comparator;
import java.util.List;
import java.util.Set;
import javax.inject.Named;
import org.apache.maven.eventspy.AbstractEventSpy;
import org.apache.maven.execution.ExecutionEvent;
import org.apache.maven.execution.ProjectDependencyGraph;
import org.apache.maven.project.MavenProject;

/**
 * Makes {@code mvn verify} test the jars of an earlier {@code mvn package}, and build none. So a module need not wait
 * for the tests of its dependencies. Modules with a higher property {@code tests.priority} start first.
 */
@Named
public final class SideBySide extends AbstractEventSpy {

    private static final Set<String> TEST_PLUGINS =
            Set.of("maven-surefire-plugin", "maven-failsafe-plugin", "jacoco-maven-plugin");

    @Override
    public void onEvent(Object event) {
        if (!(event instanceof ExecutionEvent start) || start.getType() != ExecutionEvent.Type.SessionStarted) return;
        var session = start.getSession();
        var modules = session.getProjects().stream()
                .sorted(Comparator.comparingInt(SideBySide::priority).reversed())
                .toList();
        boolean skipsIntegration = session.getUserProperties().containsKey("skipITs");
        modules.forEach(module -> keepOnlyTests(module, skipsIntegration));
        session.setProjects(modules);
        session.setProjectDependencyGraph(new Independent(modules));
    }

    private static int priority(MavenProject module) {
        return Integer.parseInt(module.getProperties().getProperty("tests.priority", "0"));
    }

    private static void keepOnlyTests(MavenProject module, boolean skipsIntegration) {
        var build = module.getBuild();
        if (module.getPackaging().equals("jar"))
            module.getArtifact().setFile(new File(build.getDirectory(), build.getFinalName() + ".jar"));
        for (var plugin : build.getPlugins())
            if (!TEST_PLUGINS.contains(plugin.getArtifactId()))
                plugin.getExecutions()
                        .removeIf(
                                execution -> skipsIntegration || !"pre-integration-test".equals(execution.getPhase()));
    }

    private record Independent(List<MavenProject> modules) implements ProjectDependencyGraph {

        @Override
        public List<MavenProject> getAllProjects() {
            return modules;
        }

        @Override
        public List<MavenProject> getSortedProjects() {
            return modules;
        }

        @Override
        public List<MavenProject> getDownstreamProjects(MavenProject module, boolean transitive) {
            return List.of();
        }

        @Override
        public List<MavenProject> getUpstreamProjects(MavenProject module, boolean transitive) {
            return List.of();
        }
    }
}
