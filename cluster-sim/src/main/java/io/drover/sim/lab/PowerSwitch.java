package io.drover.sim.lab;

/** A host's controller, which has power of its own. It does not notice when the host's system crashes. */
interface PowerSwitch extends AutoCloseable {
    /** Returns this device's entry for an agent's configuration. */
    String device();

    /** Switches the host on, if it is off. */
    void switchOn();

    /** Switches the host off, with everything that runs on it. */
    void switchOff();

    /** Simulates a power failure. The controller gets no command, and notices by itself. */
    void fail();

    /** Ends the controller. The host must be dead already. */
    @Override
    void close();
}
