// The buttons that fail VMs over to their Hyper-V replicas or test them, and their section of a host's or VM's page.
import { html, nothing } from "./lit-html.js";
import { block, section } from "./format.js";
import { button, plannedFailover } from "./actions.js";
import { ask } from "./dialog.js";
import { confirmPowerOffButton, isLost } from "./eviction.js";
import { failoverPreview, isPossible, readiness, testPreview } from "./replica-preview.js";

/** @import {Action} from "./dialog.js" */
/** @import {Host} from "./eviction-plan.js" */
/** @import {Control} from "./remedy.js" */
/** @import {GetStatusResponse, HostScript, NodeStatus, ReplicaRecovery as Recovery} from "./api.js" */
/** @typedef {{node: string} | {vms: [string]}} Scope */
/** @typedef {{replicas: Recovery[]}} Answer */

/** @param {Scope} scope */
const forScope = (scope) => ({
  fields: [],
  requests: () => [{ request: scope }],
  /** @param {Answer} answer */
  outcomes: ({ replicas }) => replicas.map(isPossible),
});

/** @param {Scope} scope */
export function failOverButton(scope) {
  /** @type {Control} */
  const thenAskAgain = ({ kind, subject }) => (kind === "confirm_dead" ? confirmPowerOffButton(subject, () => ask(action)) : nothing);
  /** @type {Action} */
  const action = {
    ...forScope(scope),
    verb: "Fail over",
    object: "node" in scope ? `the VMs of ${scope.node} to their replicas` : `${scope.vms[0]} to its replica`,
    text: "node" in scope ? "Fail over to replicas" : "Fail over to replica",
    method: "FailOverReplicas",
    about: "Writes that were not replicated are lost. Drover keeps the old copy, but does not start it again.",
    /** @param {Answer} answer */
    present: ({ replicas }) => failoverPreview(replicas, thenAskAgain),
  };
  return button("administrator", { ...action, name: action.text + ": " + ("node" in scope ? scope.node : scope.vms[0]) });
}

/** @param {Scope} scope */
export const testButton = (scope) =>
  button("administrator", {
    ...forScope(scope),
    verb: "Test",
    object: "node" in scope ? `the replicas of the VMs of ${scope.node}` : `the replica of ${scope.vms[0]}`,
    method: "TestReplicas",
    about:
      "A test failover starts a copy of the replica without a network, waits for its heartbeat, and removes that copy. The VM is not affected.",
    /** @param {Answer} answer */
    present: ({ replicas }) => testPreview(replicas),
  });

/** @type {(scope: Scope, status: GetStatusResponse, host?: Host) => unknown} */
export function recovery(scope, { vms, health }, host) {
  const all = vms.flatMap((vm) => vm.replicaRecovery ?? []);
  if (all.length === 0) return nothing;
  if (health === "NoCoordinator") {
    return section("recovery", "Replica failover", nothing, [
      html`<p>Nothing fails over without quorum. Once that is back or forced, a failover would do this:</p>`,
      failoverPreview(all),
    ]);
  }
  const [{ vm, target }] = all;
  const whileUp = "vms" in scope && target ? plannedFailover(vm, target) : nothing;
  const buttons = [host && isLost(host) ? failOverButton(scope) : whileUp, testButton(scope)];
  return section("recovery", "Replica failover", buttons, readiness(all));
}

/** @param {HostScript} script */
export const script = ({ host, lines }) => html`<p>In PowerShell on ${host}:</p>${block(lines.join("\n"))}`;

/** @param {NodeStatus} node */
export const reversal = (node) =>
  node.reversal?.length
    ? section("reversal", "Reverse replication", nothing, [
        html`<p>
          The VMs that have failed over to ${node.name} have no replicas. These scripts <b>overwrite their old copies</b>. To keep one,
          delete its VM's line in each. Run them in this order.
        </p>`,
        node.reversal.map(script),
      ])
    : nothing;
