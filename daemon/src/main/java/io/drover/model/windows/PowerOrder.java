package io.drover.model.windows;

import io.drover.model.OperationId;

/**
 * Asks an agent to stop a role of its host, or to bring such a role online there again.
 *
 * @param drain the drain for which the role is, or was, stopped
 * @param group the role's name in the Windows cluster
 */
public record PowerOrder(OperationId drain, String group, Change change) {

    /** What is to happen to the role. None turns its guest off. */
    public enum Change implements WindowsState {
        SAVE,
        SHUT_DOWN,
        START
    }
}
