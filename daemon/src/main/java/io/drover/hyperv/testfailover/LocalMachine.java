package io.drover.hyperv.testfailover;

/** What the self-test does to this machine's processes and services. Methods block, and throw {@link TestFailoverFailure}. */
public interface LocalMachine {
    /** Returns whether the VM with this GUID has a worker process, as the watchdog process would find it. */
    boolean hasWorker(String guid);

    /** Terminates that process, and returns whether there was one. */
    boolean endWorker(String guid);

    /** Suspends or resumes the agent's process, but not its watchdog process. Resuming a running or absent agent does nothing. */
    void setAgentFrozen(boolean isFrozen);

    /** Starts or stops WinRM, and waits for that. Does nothing if it is in that state. */
    void setWinRmRunning(boolean isRunning);
}
