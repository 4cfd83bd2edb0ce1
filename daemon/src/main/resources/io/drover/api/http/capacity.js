// How many hosts may fail, and what the worst failures would do.
import { html, nothing } from "./lit-html.js";
import { badge, counted, section, size, some, table } from "./format.js";
import { whenLoaded } from "./remedy.js";
import { load } from "./live.js";
import { nodeLosses } from "./windows.js";

/** @import * as api from "./api.js" */

/** The cluster tries many failures for each answer. */
const RELOAD_MILLIS = 10_000;

/** @type {(what: string, loss: api.HostLoss, keepsQuorum: boolean, barred?: string[]) => unknown[]} */
function row(what, { homeless, homelessMemory, memoryFree }, keepsQuorum, barred = []) {
  const troubles = [
    keepsQuorum ? "" : "quorum would be lost",
    homeless.length ? `not enough capacity for ${some(homeless)} (${size(homelessMemory)})` : "",
    barred.length ? `placement constraints allow no host for ${some(barred)}` : "",
  ].filter(Boolean);
  return [what, troubles.length ? badge("no", "warn") : badge("yes", "good"), size(memoryFree), troubles.join("; ")];
}

/** @param {{manualRecoveries: api.ManualRecovery[]}} capacity */
const heads = ({ manualRecoveries }) => [
  "Failure of",
  manualRecoveries.length ? "Highly available VMs fail over" : "All VMs fail over",
  "Memory left",
  "Reason",
];

/**
 * These VMs stay down with their own host, whichever that is, so they belong to no row.
 * @param {{worst: api.HostLoss[], manualRecoveries: api.ManualRecovery[]}} capacity
 */
function bound({ worst: [loss], manualRecoveries }) {
  const listedBelow = new Set(manualRecoveries.flatMap(({ recoverable, unrecoverable }) => [...recoverable, ...unrecoverable]));
  const vms = (loss?.barred ?? []).filter((vm) => !listedBelow.has(vm));
  return vms.length
    ? html`<p>${some(vms, vms.length, 8)} cannot run on any other host, and ${vms.length === 1 ? "is" : "are"} not counted here.</p>`
    : nothing;
}

/** @param {api.GetCapacityResponse} capacity */
function ofManualRecoveries({ manualRecoveries: hosts, noAutomaticFailover }) {
  if (hosts.length === 0) return nothing;
  const recoverable = hosts.flatMap((host) => host.recoverable).length;
  const others = noAutomaticFailover ? "No VM fails over automatically" : "The other VMs do not fail over automatically";
  /** @param {string[]} vms */
  const names = (vms) => some(vms, vms.length, 8);
  return section("manual", recoverable ? `${counted(recoverable, "VM")} can be recovered from replicas` : others, nothing, [
    recoverable
      ? html`<p>${others}. After a host failure, an administrator must order a Replica failover, which loses the latest writes.</p>`
      : nothing,
    table(
      "VMs without automatic failover",
      ["Failure of", "Recoverable from replicas", "Stays down"],
      hosts.map((host) => [
        host.node,
        names(host.recoverable) + (host.keepsQuorum || host.recoverable.length === 0 ? "" : " (after you force quorum)"),
        names(host.unrecoverable),
      ]),
    ),
  ]);
}

/** @param {api.GetCapacityResponse} capacity */
const ofRoles = ({ windowsRoles, windowsLosses, quorumUnneeded }) =>
  section(
    "of-roles",
    `Windows fails over ${counted(windowsRoles, "role")}`,
    nothing,
    html`<p>Windows uses its own quorum and placement.
      ${quorumUnneeded ? "No VM depends on Drover's quorum or spare capacity." : "The figures below leave the roles out."}</p>
      ${windowsLosses.length ? nodeLosses(windowsLosses) : nothing}`,
  );

/** @param {api.GetCapacityResponse} capacity */
const ofOwnVms = ({ tolerated, toleratedByRoom, toleratedByQuorum, spareHosts, worst, places, manualRecoveries }) => [
  section(
    "tolerated",
    tolerated ? `The cluster tolerates ${counted(tolerated, "host failure")}` : "The cluster cannot tolerate a host failure",
    nothing,
    html`<p>There is enough memory for ${counted(toleratedByRoom, "host failure")}, and quorum survives ${counted(toleratedByQuorum, "failure")}.
        ${spareHosts ? `Capacity is reserved for ${counted(spareHosts, "host failure")}.` : html`To reserve capacity for failovers, set <a href="#settings">placement.spareHosts</a>.`}</p>
        ${bound({ worst, manualRecoveries })}`,
  ),
  section(
    "losses",
    "Worst-case failures",
    nothing,
    table("Failures", heads({ manualRecoveries }), [
      ...worst.map((loss) => row(loss.nodes.join(", "), loss, loss.nodes.length <= toleratedByQuorum)),
      ...places.map(({ place, loss, keepsQuorum }) => row(place, loss, keepsQuorum, loss.barred)),
    ]),
  ),
];

export const capacity = () =>
  whenLoaded(load("GetCapacity", {}, { reloadMillis: RELOAD_MILLIS }), (answer) => [
    answer.windowsRoles || answer.quorumUnneeded ? ofRoles(answer) : nothing,
    answer.noAutomaticFailover || (answer.quorumUnneeded && !answer.spareHosts) ? nothing : ofOwnVms(answer),
    ofManualRecoveries(answer),
  ]);
