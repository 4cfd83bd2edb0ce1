package io.drover.sim.lab;

import org.junit.jupiter.api.extension.AfterAllCallback;
import org.junit.jupiter.api.extension.AfterEachCallback;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.jupiter.api.extension.ParameterContext;
import org.junit.jupiter.api.extension.ParameterResolver;

/**
 * Injects {@link Clusters}, and attaches their logs to failures. JUnit closes them with their scope: the class for a
 * parameter of a {@code @BeforeAll} method, otherwise the test.
 */
final class ClusterExtension implements ParameterResolver, AfterEachCallback, AfterAllCallback {
    private static final ExtensionContext.Namespace NAMESPACE =
            ExtensionContext.Namespace.create(ClusterExtension.class);

    @Override
    public boolean supportsParameter(ParameterContext parameter, ExtensionContext context) {
        return parameter.getParameter().getType() == Clusters.class;
    }

    @Override
    public Clusters resolveParameter(ParameterContext parameter, ExtensionContext context) {
        return context.getStore(NAMESPACE).computeIfAbsent(context.getUniqueId(), _ -> new Clusters(), Clusters.class);
    }

    @Override
    public void afterEach(ExtensionContext context) {
        context.getExecutionException().ifPresent(failure -> report(failure, context));
    }

    @Override
    public void afterAll(ExtensionContext context) {
        context.getExecutionException().ifPresent(failure -> report(failure, context));
    }

    private static void report(Throwable failure, ExtensionContext scope) {
        Clusters clusters = scope.getStore(NAMESPACE).get(scope.getUniqueId(), Clusters.class);
        if (clusters != null) {
            clusters.failed(failure);
        }
        scope.getParent().ifPresent(parent -> report(failure, parent));
    }
}
