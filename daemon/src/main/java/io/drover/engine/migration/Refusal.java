package io.drover.engine.migration;

/**
 * A target's refusal to accept a guest.
 *
 * @param cause the category
 * @param text the reason, with figures
 * @param remedy the suggested fix; may be empty
 * @param isRetryable whether the same offer may succeed later
 */
public record Refusal(RefusalCause cause, String text, String remedy, boolean isRetryable) {}
