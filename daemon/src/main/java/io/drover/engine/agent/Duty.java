package io.drover.engine.agent;

import io.drover.model.event.EventKind;
import io.drover.model.vm.Phase;
import io.drover.model.vm.StorageMove;
import io.drover.model.vm.VmRecord;

/**
 * An agent's next action for a VM. A write is a compare-and-set against the record it was derived from. A hypervisor
 * action is derived only from a record that allows it.
 */
public sealed interface Duty
        permits GuestCall, Duty.Store, Duty.SelfFence, Duty.Unlist, Duty.Send, Duty.MoveStorage, Duty.Recover {

    /** Returns what must hold before the duty begins. There is no default, so that each new duty has to decide. */
    Precondition precondition();

    /** Store this record: a claim, an adoption, a completed stop or a failure. */
    record Store(VmRecord next, EventKind event, String why) implements Duty {
        /** Creates a write whose event no program has to tell from others. */
        public Store(VmRecord next, String why) {
            this(next, EventKind.VM, why);
        }

        /** A claim or a counted failure still waits for the lease. That depends on the record it replaces. */
        @Override
        public Precondition precondition() {
            return Precondition.NONE;
        }
    }

    /** Stop waiting for the shutdown of a guest that has no lease, and take these steps against it. */
    record SelfFence(boolean turnsOff, boolean pauses) implements Duty {
        static final SelfFence WAIT = new SelfFence(false, false);
        static final SelfFence PAUSE = new SelfFence(false, true);

        SelfFence andTurnOff() {
            return new SelfFence(true, pauses);
        }

        @Override
        public Precondition precondition() {
            return Precondition.NONE;
        }
    }

    /** Take the guest off the list of those that the lease covers. */
    record Unlist() implements Duty {
        @Override
        public Precondition precondition() {
            return Precondition.SECOND_READ;
        }
    }

    /** Start sending the guest. */
    record Send(Phase.Migrating migration) implements Duty {
        @Override
        public Precondition precondition() {
            return Precondition.LEASE;
        }
    }

    /** Start moving the guest's files, unless the move is already in progress. */
    record MoveStorage(StorageMove move) implements Duty {
        @Override
        public Precondition precondition() {
            return Precondition.NONE;
        }
    }

    /** Apply the recovery rules to a migration that has no session, or to its leftovers. */
    record Recover() implements Duty {
        @Override
        public Precondition precondition() {
            return Precondition.NONE;
        }
    }
}
