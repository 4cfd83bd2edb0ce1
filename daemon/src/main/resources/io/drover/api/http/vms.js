// The table of all VMs.
import { html, nothing } from "./lit-html.js";
import { address, badge, counted, duration, filter, hostLink, pager, plain, size, stateOf, table, vmLink, words } from "./format.js";
import { load } from "./live.js";
import { choice } from "./choosing.js";
import * as actions from "./actions.js";

/** @import * as api from "./api.js" */
/** @import {Head} from "./format.js" */
/** @import {Place, Snapshot} from "./live.js" */

const chosen = choice((/** @type {api.VmStatus} */ vm) => vm.name);

/** @type {Record<string, [label: string, cell: (vm: api.VmStatus) => unknown]>} */
const COLUMNS = {
  name: ["VM", (vm) => html`<span class="named">${actions.may("operator") ? chosen.box(vm) : nothing}${vmLink(vm.name)}</span>`],
  state: ["State", (vm) => badge(stateOf(vm))],
  node: ["Host", (vm) => hostLink(vm.node || vm.registeredNode)],
  memory: ["Memory", (vm) => size(vm.memory)],
  cpus: ["Processors", (vm) => vm.cpus],
  priority: ["Priority", (vm) => (vm.windowsRole ? "by Windows" : words(vm.priority))],
};

/** @type {(column: string, place: Place) => Head} */
function head(column, place) {
  const sort = place.sort ?? "name";
  const [label] = COLUMNS[column];
  return {
    order: { [column]: "ascending", ["-" + column]: "descending" }[sort],
    label,
    title: html`<a href=${address({ ...place, sort: sort === column ? "-" + column : column, page: 0 })}>${label}</a>`,
  };
}

/** @param {api.VmStatus} vm */
function note(vm) {
  if (vm.move) return `to ${vm.move.target}, ${vm.move.percent} %`;
  if (!vm.message && vm.replicaRecovery && vm.protection === "none") {
    return plain(vm.replicaRecovery.obstacles[0]?.why ?? "the last test of its replica has failed");
  }
  return plain(vm.message || (vm.protection === "replica" ? "" : vm.failover?.why));
}

/**
 * Says whether a VM that does not fail over automatically could be failed over to its replica.
 * @param {{protection?: string}} vm
 */
export const manualFailover = ({ protection }) => (protection === "replica" ? "manually, to its replica" : badge("no", "warn"));

/** @param {api.VmStatus} vm */
function failover(vm) {
  const { possible, byWindows, notChecked, target } = vm.failover ?? {};
  if (possible) return byWindows ? "by Windows" : "to " + target;
  return notChecked ? badge("not checked", "idle") : vm.failover && manualFailover(vm);
}

/** @param {api.ReplicationStatus} replication */
export const replicationHealth = ({ health }) => badge(health, { ok: "good", failing: "bad" }[health] ?? "warn");

/** @param {api.ReplicationStatus} replication */
export const lastCopy = ({ age }) => (typeof age === "number" ? `${duration(age)} ago` : "");

/** @param {api.VmStatus} vm */
const replica = ({ replication }) => replication && html`<span>${replicationHealth(replication)} ${lastCopy(replication)}</span>`;

export const vmSettings = () => load("GetConfig").answer?.vmSettings ?? [];

/**
 * Only Windows starts, stops and moves its roles.
 * @type {(hosts: string[]) => (vms: api.VmStatus[]) => unknown}
 */
const buttons = (hosts) => (vms) => {
  const own = vms.filter((vm) => !vm.windowsRole);
  return [
    own.length ? [actions.start(own), actions.restart(own), actions.stop(own), actions.migrate(own, hosts)] : nothing,
    actions.setVms(vms, vmSettings()),
    actions.removeVms(vms),
  ];
};

/**
 * Draws a snapshot's VMs, without the column that is named.
 * @type {(snapshot: Snapshot, place: Place, without?: string) => unknown}
 */
export function vmTable({ status, targets }, place, without) {
  const columns = Object.keys(COLUMNS).filter((column) => column !== without);
  /** @type {<Cell>(cell: Cell) => Cell[]} */
  const ifReplicated = (cell) => (status.vms.some((vm) => vm.replication) ? [cell] : []);
  return [
    actions.may("operator") ? chosen.bar(status.vms, buttons(targets)) : nothing,
    table(
      "List of VMs",
      [...columns.map((column) => head(column, place)), "Fails over", ...ifReplicated("Replication"), "Note"],
      status.vms.map((vm) => [...columns.map((column) => COLUMNS[column][1](vm)), failover(vm), ...ifReplicated(replica(vm)), note(vm)]),
    ),
  ];
}

/** @type {(snapshot: Snapshot, place: Place) => unknown} */
export const vms = (snapshot, place) => html`
  <div class="title">
    <h2>${counted(snapshot.matching, "VM")}</h2>
    <div class="buttons">${filter("Filter VMs", place)} ${actions.may("administrator") ? html`<a href="#discover">Add VMs</a>` : nothing}</div>
  </div>
  <div class="card">${vmTable(snapshot, place)}</div>
  ${pager(snapshot, place)}`;
