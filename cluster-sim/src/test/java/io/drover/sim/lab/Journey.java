package io.drover.sim.lab;

import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.extension.ExtendWith;

/**
 * Marks a test class that keeps one cluster of real agents for all its steps. Its {@code @BeforeAll} method starts the
 * cluster from a {@link Clusters} parameter. JUnit takes classes from both ends of their {@code @Order}, so the
 * classes without a cluster, which have none, run beside the first journeys.
 *
 * <p>Each step must be able to run alone, because a failed step is tried again on a new cluster. A step that cannot be
 * undone gets an {@code @Order} above the default, and so goes last. A step that takes long, and is not the journey's
 * first proof of its subject, has the tag {@code long}: a release needs it, but the gate has no time for it.
 */
@Target(ElementType.TYPE)
@Retention(RetentionPolicy.RUNTIME)
@ExtendWith({ClusterLimit.class, ClusterExtension.class})
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
@interface Journey {
    /** The {@code @Order} of the first step that cannot be undone. Later ones add to it. */
    int LAST = Integer.MAX_VALUE / 2 + 1;
}
