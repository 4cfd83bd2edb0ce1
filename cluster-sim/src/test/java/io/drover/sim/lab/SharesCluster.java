package io.drover.sim.lab;

import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;
import org.junit.jupiter.api.Order;

/**
 * Marks a {@link WithClusters} that uses {@link Clusters#shared} and leaves all agents running. These classes are ordered
 * next to each other, so that each hands the cluster to the next.
 */
@Target(ElementType.TYPE)
@Retention(RetentionPolicy.RUNTIME)
@Order(1)
@interface SharesCluster {}
