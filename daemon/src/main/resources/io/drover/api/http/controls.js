// The button or link for each kind of action that a remedy can have. The page shows the command for all others.
import { nothing } from "./lit-html.js";
import { link, sentence } from "./format.js";
import { confirmPowerOffButton } from "./eviction.js";
import { live } from "./live.js";
import { failOverButton, testButton } from "./replicas.js";
import * as actions from "./actions.js";

/** @import {Control} from "./remedy.js" */
/** @typedef {Record<string, string>} Values */
/** @typedef {Record<string, ((subject: string, options: Values, settings: Values) => unknown) | undefined>} Controls */

/** @param {string} name */
export const openHost = (name) => link(`Open ${name}`, { view: "host", name });

/** @param {string} name */
export const openVm = (name) => link(`Open ${name}`, { view: "vm", name });

/** @param {{key: string, value: string}[]} entries */
const byKey = (entries) => Object.fromEntries(entries.map(({ key, value }) => [key, value]));

const viewHosts = () => link("View hosts", { view: "hosts" });
const viewOperations = () => link("View operations", { view: "operations" });

/** @type {Controls} */
const OF_THE_CLUSTER = {
  show_status: viewHosts,
  show_quorum: viewHosts,
  list_nodes: viewHosts,
  show_update: viewOperations,
  preview_update: viewOperations,
  start_update: viewOperations,
  list_operations: viewOperations,
  list_vms: () => link("View VMs", { view: "vms" }),
  validate: () => link("View VMs", { view: "vms" }),
  list_rules: () => link("View rules", { view: "placement" }),
  show_capacity: () => link("View capacity", { view: "capacity" }),
  show_settings: () => link("View settings", { view: "settings" }),
  discover_vms: () => link("Discover VMs", { view: "discover" }),
  resume_failover: actions.arm,
  set_settings: (none, options, settings) => actions.setValues("", settings),
  pause_update: actions.pauseMaintenance,
  resume_update: actions.resumeMaintenance,
  cancel_update: actions.cancelMaintenance,
  dismiss_update: actions.dismissUpdate,
};

/** @type {Controls} */
const OF_A_SUBJECT = {
  show_node: openHost,
  evict_node: openHost,
  show_reversal: openHost,
  show_node_events: (node) => link(`View the events of ${node}`, { view: "timeline", node }),
  show_vm: openVm,
  explain_vm: openVm,
  show_vm_events: (vm) => link(`View the events of ${vm}`, { view: "timeline", vm }),
  show_operation: viewOperations,
  watch_operation: viewOperations,
  cancel_operation: (id) => actions.cancel(id, "operation " + id),
  preview_drain: (node) => actions.drain(node, "Drain again"),
  drain_node: (node) => actions.drain(node),
  resume_node: (node, { failback }) => (failback === "immediate" ? actions.failBack(node) : actions.resume(node)),
  confirm_dead: (node) => confirmPowerOffButton(node),
  clear_quarantine: actions.clearQuarantine,
  clear_faults: actions.clearFaults,
  add_vm: (filter) => link(`Discover ${filter}`, { view: "discover", filter }),
  remove_vm: (name) => actions.removeVms([{ name }]),
  set_vm: (vm, options, settings) => actions.setValues(vm, settings),
  start_vm: (name) => actions.start([{ name }]),
  stop_vm: (name, options) => actions.stop([{ name }], "off" in options),
  migrate_vm: (name, { to, type = "live", ...others }) =>
    "with_storage" in others ? openVm(name) : actions.migrate([{ name }], to ? [to] : [], { target: to, kind: sentence(type) }),
  cancel_move: actions.cancelMove,
  keep_vm: (vm, { on }) => actions.keepCopy(vm, on),
  fail_over_vm: (vm) => failOverButton({ vms: [vm] }),
  fail_over_node: (node) => failOverButton({ node }),
  test_replica: (vm) => testButton({ vms: [vm] }),
  remove_rule: actions.removeRule,
};

/**
 * Without a coordinator, each button would be refused. The commands are for the time after that.
 * @type {Control}
 */
export function control({ kind, subject, options, settings }) {
  const draw = OF_THE_CLUSTER[kind] ?? (subject ? OF_A_SUBJECT[kind] : undefined);
  return draw && live.snapshot?.status.coordinator ? draw(subject, byKey(options), byKey(settings)) : nothing;
}
