package io.drover.engine.migration;

/** Why a target refuses a guest. */
public enum RefusalCause {
    /** Too little memory is free and unreserved. */
    NOT_ENOUGH_MEMORY,
    /** The target is at its limit of simultaneous migrations. */
    NO_SLOT,
    /** The record does not match the offer. */
    STALE_RECORD,
    /** The target's processors lack a feature. */
    INCOMPATIBLE_CPU,
    /** The target cannot reach a disk. */
    STORAGE_UNREACHABLE,
    /** The target lacks a virtual switch. */
    NETWORK_MISSING,
    /** Hypervisor, transport or machine type differ. */
    TRANSPORT_UNSUPPORTED,
    /** The target is paused, draining or unhealthy. */
    NOT_ACCEPTING,
    /** The target's hypervisor could not prepare to receive. */
    HYPERVISOR_FAILED,
    /** The target does not hold its lease. */
    NO_LEASE
}
