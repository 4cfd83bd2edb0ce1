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
 * cluster from a {@link Clusters} parameter. JUnit takes classes from both ends of their {@code @Order}, so the shortest
 * are in the middle, and no long one runs alone at the end.
 *
 * <p>Each step must be able to run alone, because a failed step is tried again on a new cluster. A step that cannot be
 * undone gets an {@code @Order} above the default, and so goes last.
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
