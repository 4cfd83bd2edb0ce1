package io.drover.model.problem;

/** How the problems of one kind join a {@link FaultGroup}. */
enum Grouping {
    /** The problem follows from no other. */
    ALONE,
    /** Problems of this kind with one cause form one group. */
    ALIKE,
    /** The subject is a host that is away on purpose. The problem leads the others of that host. */
    HOST_AWAY,
    /** The subject is a host that has failed. The problem leads the others of that host, unless another already does. */
    HOST_OUT,
    /** The subject is a host, and the problem follows from that host being away or out. */
    UNDER_ITS_HOST,
    /** The problem follows from one of its nodes being away or out. */
    UNDER_ITS_NODES,
    /** The problem follows from one of its nodes being away or out, or from what has hit one of its VMs. */
    UNDER_ITS_NODES_OR_VMS,
    /** The subject is a VM. Problems of this kind with one cause form one group. */
    VM,
    /** Like {@link #VM}, unless one of the problem's nodes is away or out. */
    VM_UNDER_ITS_NODES,
    /** Like {@link #VM_UNDER_ITS_NODES}, unless a failover or lost storage has hit the VM. */
    VM_UNDER_ANY_CAUSE;

    boolean leadsItsHost() {
        return this == HOST_AWAY || this == HOST_OUT;
    }

    boolean isOfVm() {
        return this == VM || this == VM_UNDER_ITS_NODES || this == VM_UNDER_ANY_CAUSE;
    }
}
