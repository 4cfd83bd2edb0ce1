// Every VM that the hosts have, clustered or not.
import { html, nothing } from "./lit-html.js";
import { PROTECTION_LEVELS, badge, byName, counted, filter, pager, plain, size, table, total, vmLink } from "./format.js";
import { whenLoaded } from "./remedy.js";
import { load } from "./live.js";
import { choice } from "./choosing.js";
import * as actions from "./actions.js";

/** @import * as api from "./api.js" */
/** @import {Place, Snapshot} from "./live.js" */

const ROWS = 50;

/** Each query makes every host read all its VMs. */
const RELOAD_MILLIS = 30_000;

/** @type {Record<string, string>} */
const MANAGERS = { Host: "host only", Drover: "Drover", WindowsCluster: "Windows cluster", Replication: "Hyper-V Replica" };

const chosen = choice(
  (/** @type {api.DiscoveredVm} */ vm) => `${vm.name} on ${vm.node}`,
  (vm) => `${vm.hypervisorId || vm.name} on ${vm.node}`,
);

/**
 * A VM may have one name on its host, and another in the cluster.
 * @param {api.DiscoveredVm} vm
 */
const otherNames = (vm) =>
  Object.entries({ "on the host": vm.nameOnHost, "in the cluster": vm.nameInCluster })
    .filter(([, name]) => name && name !== vm.name)
    .map(([where, name]) => html`<small class="lines">${where}: ${name}</small>`);

/** @param {api.DiscoveredVm} vm */
const canBeAdded = (vm) => actions.may("administrator") && !vm.clustered && vm.bestCare;

/** @param {string[]} texts */
const lines = (texts) =>
  texts.some(Boolean) ? html`<div class="lines">${texts.filter(Boolean).map((text) => html`<div>${text}</div>`)}</div>` : nothing;

/** @param {api.DiscoveredVm} vm */
const parts = (vm) => [
  vm.guestName,
  ...vm.addresses,
  ...vm.disks.map((disk) => disk.path),
  ...vm.networks.map((name) => "switch " + name),
  ...vm.devices,
];

/** @param {api.DiscoveredVm} vm */
const row = (vm) => [
  html`<span class="named">${canBeAdded(vm) ? chosen.box(vm) : nothing}${vm.clustered ? vmLink(vm.name) : vm.name}</span>${otherNames(vm)}`,
  vm.node,
  badge(vm.state),
  html`<details><summary>${size(vm.memory)}, ${counted(vm.cpus, "processor")}</summary>${lines(parts(vm))}</details>`,
  MANAGERS[vm.manager],
  html`<div>${PROTECTION_LEVELS[vm.bestCare] ?? "cannot be added"} <small class="lines">${vm.manager === "WindowsCluster" ? "Windows fails it over" : plain(vm.obstacle)}</small></div>`,
  canBeAdded(vm) ? actions.addVms([vm]) : nothing,
];

/** @type {(found: api.DiscoverVmsResponse, place: Place) => unknown} */
function list({ vms, silentNodes }, place) {
  const wanted = (place.filter ?? "").toLowerCase().split(/[\s*]+/);
  const matching = vms.filter((vm) => {
    const names = [vm.name, vm.nameOnHost, vm.nameInCluster, vm.node, vm.guestName];
    const text = [...names, ...vm.addresses, MANAGERS[vm.manager], vm.obstacle].join(" ").toLowerCase();
    return wanted.every((word) => text.includes(word));
  });
  matching.sort((one, other) => Number(one.clustered) - Number(other.clustered) || byName(one.name, other.name));
  const pages = Math.ceil(matching.length / ROWS);
  const page = Math.max(0, Math.min(Number(place.page) || 0, pages - 1));
  return html`
    <div class="title"><h2>${counted(matching.length, "VM")} on the hosts</h2> <div class="buttons">${filter("Filter VMs", place)}</div></div>
    ${silentNodes.map(({ key, value }) => html`<p class="refusal">The VMs of ${key} cannot be listed: ${value}.</p>`)}
    <div class="card">
      ${chosen.bar(matching.filter(canBeAdded), actions.addVms)}
      ${table(
        "VMs on the hosts",
        ["VM", "Host", "State", "Size", "Managed by", "Highest protection level", "Action"],
        matching.slice(page * ROWS, (page + 1) * ROWS).map(row),
      )}
    </div>
    ${pager({ page, pages }, place)}`;
}

/**
 * Asks again at once when a VM was added or removed.
 * @type {(snapshot: Snapshot, place: Place) => unknown}
 */
export const discover = (snapshot, place) =>
  whenLoaded(load("DiscoverVms", {}, { key: total(snapshot.vms), reloadMillis: RELOAD_MILLIS }), (found) => list(found, place));
