package io.drover.model.event;

/** How bad an event is. Later constants are worse. */
public enum Severity {
    /** An expected change. */
    INFO,

    /** Something that an operator should look at. */
    WARNING,

    /** Something that an operator must look at. */
    ERROR
}
