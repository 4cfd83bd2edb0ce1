package io.drover.model.settings;

import java.time.Duration;

/**
 * A tolerated network interruption that was raised for planned work, and is lowered again after it.
 *
 * @param usual the value before
 * @param raised the value for the work. If the setting has another, somebody has changed it since, and it stays
 */
public record RaisedLease(Duration usual, Duration raised) {}
