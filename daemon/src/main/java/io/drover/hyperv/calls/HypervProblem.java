package io.drover.hyperv.calls;

import io.drover.hypervisor.HypervisorException.Kind;

/** Hyper-V failures, each with its cause and a remedy for the administrator. */
public enum HypervProblem {
    /** 0x8009030E, 0x8009030D: the source may not act for its caller at the target. */
    AUTH_DELEGATION(
            Kind.FAILED,
            "delegation between the hosts is missing: there are no credentials for the migration",
            "set constrained delegation with any protocol for 'Microsoft Virtual System Migration Service' and 'cifs'"
                    + " between the two computer objects, and Kerberos as authentication of migrations"),
    /** 0x80090322: the name used does not match the host's name. */
    AUTH_SPN(
            Kind.FAILED,
            "the target's service principal name is incorrect",
            "use the target's full name, and check its SPN records with: setspn -L HOST"),
    /** 0x80070005, ReturnValue 32769, HTTP 401. */
    ACCESS_DENIED(
            Kind.FAILED,
            "access was denied",
            "put Drover's account into the local Administrators of both hosts, and give the hosts' accounts rights on"
                    + " the share and its folders"),
    /** 0x80070569, 0x80070534: a policy keeps VMs from logging on as a service. */
    HOST_POLICY(
            Kind.FAILED,
            "a policy of the host keeps virtual machines from logging on",
            "grant 'Log on as a service' to 'NT VIRTUAL MACHINE\\Virtual Machines' on the host"),
    /** 0x8007274C, 0x8007274D, 0x80072746, 0x8007271D: TCP port 6600. */
    NETWORK(
            Kind.UNREACHABLE,
            "the migration network is not usable",
            "open TCP port 6600 between the hosts and check the addresses of their migration networks"),
    /** 0x8007000E, 0x800705AA. */
    NO_RESOURCES(
            Kind.OUT_OF_MEMORY, "the host does not have enough memory", "free memory on that host or choose another"),
    /** A refusal without a code while the host is at its limit; event 21501 of a Windows cluster. */
    BUSY_RETRY(
            Kind.NO_SLOT,
            "the host has reached its limit of simultaneous migrations",
            "try again when another migration has ended, or raise the limit with: Set-VMHost"
                    + " -MaximumVirtualMachineMigrations"),
    /** Live migration is disabled on the source or the target. */
    MIGRATION_DISABLED(
            Kind.REFUSED,
            "live migration is switched off, or has no network",
            "switch it on with: Enable-VMMigration, and name a network with: Add-VMMigrationNetwork"),
    /** ReturnValue 32784 of a direct comparison; event 21502 of a Windows cluster. */
    INCOMPATIBLE_CPU(
            Kind.REFUSED,
            "the target's processor lacks features that the virtual machine uses",
            "choose another host, or turn the VM off and set: Set-VMProcessor -CompatibilityForMigrationEnabled $true"),
    /** MessageID 33012. */
    INCOMPATIBLE_SWITCH(
            Kind.REFUSED,
            "a virtual switch of the virtual machine does not exist on the host",
            "make a switch of the same name on the host, or name a substitute in hypervisor.switches"),
    /** MessageID 40004, 0xC0370027. */
    SAVED_STATE(
            Kind.SAVED_STATE_UNUSABLE,
            "the saved state cannot be used on this host",
            "start the VM where it was saved, or discard its saved state"),
    /** 0xC03A0014: an attachment, such as an ISO, cannot be opened. */
    ATTACHMENT(
            Kind.STORAGE_UNREACHABLE,
            "an attachment of the virtual machine cannot be opened there",
            "eject its ISO, or put it where both hosts reach it"),
    /** MessageID 20413 and 40010, 0x80048054, 0x80070002, 0x80070003, 0xC03A000D: unreachable files. */
    STORAGE(
            Kind.STORAGE_UNREACHABLE,
            "files of the virtual machine cannot be reached",
            "check the path, the share, and the rights of the hosts' computer accounts on it"),
    /** 0x80070070, 0x80070027, 0x8007050F: the volume is full, or a quota is used up. */
    STORAGE_FULL(
            Kind.STORAGE_FULL,
            "the storage of the virtual machine does not have enough free space",
            "free space on the share or volume, or raise its quota; a start can need as much as the VM's memory"),
    /** 0x80070079: an SMB request has timed out. */
    STORAGE_SLOW(
            Kind.STORAGE_UNREACHABLE,
            "the storage or the network has not answered in time",
            "check the load of the file server, and the network to it"),
    /** 0x80070035, 0x80070040, 0x80070043 and other network errors. A live migration can also use SMB. */
    SHARE_UNREACHABLE(
            Kind.STORAGE_UNREACHABLE,
            "a network path cannot be reached",
            "check the file server, the share's name and TCP port 445; for a migration, also the network between the"
                    + " hosts"),
    /** ReturnValue 32779 from an import, 0x80070020, 0x800700AA: another host has the files open. */
    STORAGE_LOCKED(
            Kind.STORAGE_LOCKED,
            "files of the virtual machine are open elsewhere",
            "find the host on which the VM is running; Drover never breaks a lock"),
    /** 0xC000A002, 0x80131500: the key protector of a TPM cannot be unwrapped. */
    KEY_MISSING(
            Kind.REFUSED,
            "the host lacks the key of the virtual machine's TPM",
            "copy both certificates of its guardian to this host, with their private keys; never make a new key"
                    + " protector"),
    /** Found from the host's release; error 10698 of Virtual Machine Manager. */
    INCOMPATIBLE_VERSION(
            Kind.REFUSED,
            "the host does not know the configuration version of the virtual machine",
            "choose a host with the same or a newer version of Windows"),
    /** ReturnValue 32770, 1; 0x80070032. */
    UNSUPPORTED(
            Kind.REFUSED,
            "the host does not support this for this virtual machine",
            "look for shared disks, pass-through devices, and differences between the hosts"),
    /** 0x80070050, MessageID 16430: a conflicting registration exists. */
    ALREADY_THERE(
            Kind.REFUSED,
            "the host has a registration of this virtual machine already",
            "look at it with: Get-VM -Id; it may be a replica or a restored copy, and removing it can delete files of"
                    + " the VM itself"),
    /** ReturnValue 32775, 5: not allowed in the current state. */
    INVALID_STATE(
            Kind.REFUSED,
            "the virtual machine is in a state in which this cannot be done",
            "wait for its current operation to finish, and check its state"),
    /** 0x8004100E: the Hyper-V namespace is missing. */
    NOT_HYPERV(Kind.FAILED, "the host has no Hyper-V", "install the role Hyper-V, or correct hypervisor.address"),
    /** 0x800706BA, and any other failure to get a response. */
    UNREACHABLE(
            Kind.UNREACHABLE,
            "the host does not answer",
            "check that the services vmms and WinRM run, and the network between the hosts"),
    /** 0x80041002: the object does not exist, or no longer does. */
    NOT_FOUND(Kind.NO_SUCH_GUEST, "there is no such virtual machine here", "look for it on the other hosts"),
    /** A call or job that took too long. */
    TIMEOUT(Kind.TIMEOUT, "it timed out", "see what the host is busy with, and try again"),
    /** ReturnValue 32773, a schema fault: a Drover bug or an unknown Windows version. */
    INVALID_CALL(
            Kind.FAILED,
            "the host did not accept the call",
            "report this as a bug in Drover, with the version of Windows"),
    /** Settings that were accepted and not kept. */
    NOT_KEPT(
            Kind.FAILED,
            "the host accepted a setting and did not keep it",
            "set it by hand, and look for a policy that sets it back"),
    /** MessageID 20417: a warning, reported as a failure's cause only if the host gives no other. */
    LONG_BLACKOUT(
            Kind.TIMEOUT,
            "the blackout was unexpectedly long",
            "give migrations a faster network, or move the virtual machine when it is less busy"),
    /** No known error code. */
    UNKNOWN(
            Kind.FAILED,
            "the host reports a failure that Drover does not know",
            "read the event log Microsoft-Windows-Hyper-V-VMMS-Admin of the host");

    private final Kind kind;
    private final String cause;
    private final String remedy;

    HypervProblem(Kind kind, String cause, String remedy) {
        this.kind = kind;
        this.cause = cause;
        this.remedy = remedy;
    }

    /** Returns the matching error kind of the hypervisor interface. */
    public Kind kind() {
        return kind;
    }

    public String cause() {
        return cause;
    }

    public String remedy() {
        return remedy;
    }
}
