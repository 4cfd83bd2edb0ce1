package io.drover.model.settings;

/** When memory use is evened out. */
public enum BalanceMode {
    /** Never; requests are refused. */
    OFF,
    /** On request. */
    MANUAL,
    /** On request, and whenever a quiet cluster is very uneven. */
    AUTOMATIC
}
