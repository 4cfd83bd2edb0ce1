package io.drover.sim.lab;

import static org.assertj.core.api.Assertions.assertThat;

import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;
import java.util.stream.Stream;
import org.junit.jupiter.api.extension.BeforeAllCallback;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.extension.ExtensionContext;

/** Fails a test class at once if this machine lacks a tool. Skipping it would let the gate pass unchecked. */
@Target(ElementType.TYPE)
@Retention(RetentionPolicy.RUNTIME)
@ExtendWith(Needs.Check.class)
public @interface Needs {
    Tool[] value();

    /** Looks for the tools before the class starts anything. */
    final class Check implements BeforeAllCallback {
        @Override
        public void beforeAll(ExtensionContext context) {
            Needs needs = context.getRequiredTestClass().getAnnotation(Needs.class);
            assertThat(Stream.of(needs.value()).filter(tool -> !tool.isPresent()))
                    .as("what this machine lacks; as root on Debian, deploy/test installs the programs")
                    .isEmpty();
        }
    }
}
