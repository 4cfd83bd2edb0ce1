package io.drover.sim.estates;

/** What Drover is asked about the first host of an estate, and what the emulator then plays. */
enum Question {
    DRAIN,
    FAILOVER,
    /** The live migration of one VM to one host. */
    MOVE
}
