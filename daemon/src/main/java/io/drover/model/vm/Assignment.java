package io.drover.model.vm;

import io.drover.model.VmId;

/**
 * A VM assigned to a node.
 *
 * @param generation the VM's generation
 * @param revision the VM record's revision when this was written; a change is a cue to read the record
 */
public record Assignment(VmId vm, long generation, long revision, AssignmentRole role) {}
