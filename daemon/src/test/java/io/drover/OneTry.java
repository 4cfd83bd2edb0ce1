package io.drover;

import java.util.Collections;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.junit.jupiter.api.extension.AfterAllCallback;
import org.junit.jupiter.api.extension.AfterEachCallback;
import org.junit.jupiter.api.extension.BeforeAllCallback;
import org.junit.jupiter.api.extension.BeforeEachCallback;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.opentest4j.TestAbortedException;

/**
 * Denies a second try to tests that start no process, because a busy machine does not explain their failure. Surefire
 * can only repeat all failed tests or none. deploy/test switches on both that and this extension. Thread-safe.
 */
public final class OneTry implements BeforeAllCallback, AfterAllCallback, BeforeEachCallback, AfterEachCallback {
    private static final Set<String> TAGS_WITH_PROCESSES = Set.of("integration", "laboratory");

    /** The second try runs in the same JVM, but with new extensions. */
    private static final Map<String, Throwable> FAILURES = new ConcurrentHashMap<>();

    @Override
    public void beforeAll(ExtensionContext test) {
        refuseSecondTry(test);
    }

    @Override
    public void beforeEach(ExtensionContext test) {
        refuseSecondTry(test);
    }

    @Override
    public void afterEach(ExtensionContext test) {
        noteFailure(test);
    }

    @Override
    public void afterAll(ExtensionContext test) {
        noteFailure(test);
    }

    private static void refuseSecondTry(ExtensionContext test) {
        Throwable first = FAILURES.get(test.getUniqueId());
        if (first != null) {
            throw new AssertionError("only tests that start processes get a second try", first);
        }
    }

    private static void noteFailure(ExtensionContext test) {
        if (Collections.disjoint(test.getTags(), TAGS_WITH_PROCESSES)) {
            test.getExecutionException()
                    .filter(thrown -> !(thrown instanceof TestAbortedException))
                    .ifPresent(failure -> FAILURES.putIfAbsent(test.getUniqueId(), failure));
        }
    }
}
