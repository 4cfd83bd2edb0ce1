// One button for each action of the web UI. Each names its call, its form, and the role that it needs.
import { html, nothing } from "./lit-html.js";
import { PROTECTION_LEVELS, counted, sentence } from "./format.js";
import { listed, namesIn, ofSetting } from "./fields.js";
import { call, live } from "./live.js";
import { ask } from "./dialog.js";
import { windowFields, windowText } from "./window.js";

/** @import * as api from "./api.js" */
/** @import {Action, Form} from "./dialog.js" */
/** @import {Field} from "./fields.js" */
/** @import {Result} from "./live.js" */
/** @typedef {object | false | "" | 0} Request anything but an object while the form is not complete */
/** @typedef {{name: string}} Named */

const ROLES = ["viewer", "operator", "administrator", "agent"];

/**
 * Only hides what would be refused: the agent checks the role itself.
 * @param {string} role
 */
export const may = (role) => ROLES.indexOf(live.snapshot?.role ?? "") >= ROLES.indexOf(role);

/**
 * Opens the dialog for an action, as `ask` describes it.
 * @type {(role: string, action: Action) => unknown}
 */
export const button = (role, action) =>
  may(role)
    ? html`<button type="button" aria-label=${action.name ?? `${action.verb} ${action.object}`} title=${action.about ?? nothing} @click=${() => ask(action)}>${action.text ?? action.verb}</button>`
    : nothing;

/** @type {(request: Request, subject?: string) => {subject?: string, request: object}[]} */
const ifComplete = (request, subject) => (request ? [{ subject, request }] : []);

/**
 * `request` turns the form's values into the request, or into nothing while they are not complete.
 * @type {(role: string, verb: string, object: string, method: Action["method"], request: (form: Form) => Request, fields?: Field[],
 *   more?: Partial<Action>) => unknown}
 */
const one = (role, verb, object, method, request, fields = [], more = {}) =>
  button(role, { verb, object, method, fields, ...more, requests: (form) => ifComplete(request(form)) });

/**
 * The same request for each of several VMs, which `request` gets after the form's values.
 * @type {<Vm extends Named>(role: string, verb: string, vms: Vm[], method: Action["method"], request: (form: Form, vm: Vm) => Request,
 *   fields?: Field[], hint?: string) => unknown}
 */
const forEach = (role, verb, vms, method, request, fields = [], hint = undefined) =>
  button(role, {
    verb,
    object: vms.length === 1 ? vms[0].name : counted(vms.length, "VM"),
    method,
    fields,
    hint,
    requests: (form) => vms.flatMap((vm) => ifComplete(request(form, vm), vm.name)),
  });

const operate = one.bind(null, "operator");
export const administer = one.bind(null, "administrator");
const choices = Object.entries;

/** @type {(node: string, text?: string) => unknown} */
export function drain(node, text) {
  /** @param {Form} form */
  const request = ({ target, deadline, immovable, force, leaveOthers, preferPlannedFailover }) => ({
    node,
    target,
    force,
    leaveOthers,
    ...(preferPlannedFailover && { preferPlannedFailover }),
    ...(deadline && { deadline: Number(deadline) }),
    ...(immovable && { immovable }),
  });
  return operate(
    "Drain",
    node,
    "DrainNode",
    request,
    [
      { name: "target", label: "Destination", placeholder: "best possible hosts" },
      { name: "deadline", label: "Deadline", choices: choices({ 600: "10 minutes", 3600: "1 hour", 14400: "4 hours", "": "None" }) },
      {
        name: "immovable",
        label: "VMs that cannot be migrated",
        choices: choices({ "": "Fail the drain", Run: "Leave them running", Save: "Save them", ShutDown: "Shut them down" }),
        hint: "VMs that are saved or shut down start again when the host is resumed",
      },
      { name: "force", label: "Restart VMs on another host if live migration is not possible", type: "checkbox" },
      { name: "leaveOthers", label: "Ignore monitor-only and unclustered VMs", type: "checkbox" },
      { name: "preferPlannedFailover", label: "Stop only the VMs that no planned failover moves", type: "checkbox" },
    ],
    {
      text,
      name: text && `${text}: ${node}`,
      about: "Migrates all VMs to other hosts. The host stays in maintenance mode until you resume it.",
      isPreviewFirst: true,
    },
  );
}

/** @param {string} node */
export const resume = (node) =>
  operate("Resume", node, "ResumeNode", ({ failback }) => ({ node, failback }), [
    {
      name: "failback",
      label: "Failback",
      choices: choices({ Policy: "Use each VM's setting", Immediate: "Fail VMs back now", None: "Do not fail VMs back" }),
    },
  ]);

/** @param {string} node */
export const failBack = (node) =>
  operate("Fail back", "to " + node, "ResumeNode", () => ({ node, failback: "Immediate" }), [], {
    about: "Migrates the VMs back that had to leave this host.",
  });

/** @param {string} node */
export const evacuate = (node) =>
  operate("Evacuate", node, "EvacuateNode", () => ({ node }), [], {
    about: "Migrates as many VMs as the other hosts have capacity for. The host does not enter maintenance mode.",
  });

export const balance = () => operate("Balance", "the hosts", "Balance", () => ({}));

/** @param {string} node */
export const clearQuarantine = (node) => operate("Release", node + " from quarantine", "ClearQuarantine", () => ({ node }));

/** @param {string} node */
export const clearFaults = (node) =>
  operate("Clear", "the faults of " + node, "ClearFaults", () => ({ node }), [], {
    text: "Clear faults",
    name: `Clear faults: ${node}`,
    about: "Clear the faults after the hardware is repaired. VMs can then be placed on the host again.",
  });

/** @type {(id: string, title: string) => unknown} */
export const cancel = (id, title) => operate("Cancel", title[0].toLowerCase() + title.slice(1), "CancelOperation", () => ({ id }));

/** @param {string} vm */
export const cancelMove = (vm) => operate("Cancel", "the move of " + vm, "CancelVm", () => ({ vm }));

/**
 * Has the agent parse the typed start and end, as the command would. Resolves to {request} or {problem}.
 * @param {{at: string, until: string}} request
 */
async function withParsedTimes({ at, until, ...request }) {
  const { timeZone } = Intl.DateTimeFormat().resolvedOptions();
  /** @type {(text: string, after?: string) => Promise<Result<Partial<api.ParseTimeResponse>>>} */
  const parse = async (text, after) => (text.trim() ? call("ParseTime", { text, kind: "Future", timeZone, after }) : { answer: {} });
  const start = await parse(at);
  if (start.problem) return start;
  const end = await parse(until, start.answer.time);
  if (end.problem) return end;
  return { request: { ...request, at: start.answer.now ? undefined : start.answer.time, until: end.answer.time } };
}

/**
 * Takes the cluster's settings by name, which have the defaults.
 * @param {Record<string, string>} settings
 */
export const startMaintenance = (settings) =>
  operate(
    "Start",
    "a rolling update",
    "StartMaintenance",
    ({ at, until, nodes, immovable, leaveOthers, maxFailures, limit }) => ({
      at,
      until,
      nodes: namesIn(nodes),
      immovable,
      leaveOthers,
      maxFailures: Number(maxFailures),
      limit: limit ? Number(limit) : undefined,
    }),
    [
      { name: "at", label: "Start time", placeholder: "now", hint: "such as 2am, sat 02:00 or 2027-01-09 02:00" },
      { name: "until", label: "End time", hint: "such as 6am or 4h; a host update in progress still finishes" },
      { name: "nodes", label: "Hosts, in this order", listOf: "nodes", placeholder: "all" },
      {
        name: "immovable",
        label: "VMs that cannot be migrated",
        choices: choices({ Fail: "Fail the host's update", Run: "Leave them running", Save: "Save them", ShutDown: "Shut them down" }),
        value: { run: "Run", save: "Save", "shut-down": "ShutDown" }[settings["maintenance.immovable"]],
      },
      { name: "maxFailures", label: "Failed host updates to tolerate", type: "number", value: "0" },
      {
        name: "limit",
        label: "Time limit for each step",
        choices: [["", settings["maintenance.limit"]], ...choices({ 1800: "30m", 3600: "1h", 21600: "6h" })],
      },
      {
        name: "leaveOthers",
        label: "Reboot hosts even if monitor-only or unclustered VMs are running",
        type: "checkbox",
        value: settings["maintenance.leaveOthers"] === "true",
      },
    ],
    {
      text: "Start a rolling update",
      about: "The cluster orchestrates the rolling update, so you can close the browser afterwards.",
      prepare: withParsedTimes,
    },
  );

/**
 * Takes the stored window, which is empty if there is none.
 * @param {string} stored
 */
export function setWindow(stored) {
  /** @param {Form} form */
  const request = (form) => windowText(form) !== stored && { values: { "maintenance.window": windowText(form) } };
  return administer("Set", "the maintenance window", "SetConfig", request, windowFields(stored), {
    text: "Set the maintenance window",
    hint: stored ? `The current window is ${stored}. Change a field to preview the next dates.` : "No maintenance window is set.",
  });
}

/**
 * Without a host, it applies to all.
 * @param {string} node
 */
export const dismissUpdate = (node) =>
  operate(
    "Dismiss",
    node ? "the update of " + node : "the missed updates",
    "DismissMissedUpdates",
    () => ({ nodes: node ? [node] : [] }),
    [],
    {
      about:
        "Dismiss a missed update if you have installed it yourself, or if it can wait. Dismiss a failed one after you have fixed the host or removed the patch: rolling updates can then install that patch on other hosts.",
    },
  );

export const resumeMaintenance = () =>
  operate("Resume", "the rolling update", "ResumeMaintenance", () => ({}), [], { text: "Resume the rolling update" });

export const pauseMaintenance = () => operate("Pause", "the rolling update", "PauseMaintenance", () => ({}));

export const cancelMaintenance = () => operate("Cancel", "the rolling update", "CancelMaintenance", () => ({}));

/** @param {api.VmStatus} vm */
export function migrateRole({ name, node }) {
  const others = (live.snapshot?.status.windowsClusters ?? []).flatMap(({ nodes }) => nodes).filter(({ host }) => host && host !== node);
  const targets = [["", "Best possible host"], ...others.map(({ host }) => [host, host])];
  const fields = [{ name: "target", label: "Destination", choices: targets }];
  return operate("Migrate", name, "MigrateVm", ({ target }) => ({ vm: name, target, kind: "Live" }), fields, {
    about: "Asks the Windows cluster to live migrate this role.",
  });
}

/** @type {(vms: Named[], targets: string[], chosen?: {target?: string, kind?: string}) => unknown} */
export const migrate = (vms, targets, chosen = {}) =>
  forEach(
    "operator",
    "Migrate",
    vms,
    "MigrateVm",
    ({ target, kind, folder }, vm) => ({ vm: vm.name, target, kind, ...(folder && { storage: { folder } }) }),
    [
      {
        name: "target",
        label: "Destination",
        choices: [["", "Best possible host"], ...targets.map((node) => [node, node])],
        value: chosen.target,
      },
      {
        name: "kind",
        label: "Migration type",
        choices: choices({ Live: "Live migration", Quick: "Quick migration", Restart: "Shut down and restart" }),
        value: chosen.kind,
      },
      {
        name: "folder",
        label: "Move storage to folder",
        placeholder: "do not move storage",
        hint: "unless you also select a specific host, only the VM's files move",
      },
    ],
  );

/** @type {(vm: string, target: string) => unknown} */
export const plannedFailover = (vm, target) =>
  operate("Fail over", `${vm} to ${target}`, "MigrateVm", () => ({ vm, target, kind: "Restart" }), [], {
    text: "Planned failover",
    name: `Planned failover: ${vm}`,
    about: "Shuts the guest down, sends its last changes, reverses replication, and starts the VM from its replica. No data is lost.",
  });

/** @param {Named[]} vms */
export const start = (vms) => forEach("operator", "Start", vms, "StartVm", (form, vm) => ({ vm: vm.name }));

/** @param {Named[]} vms */
export const restart = (vms) => forEach("operator", "Restart", vms, "RestartVm", (form, vm) => ({ vm: vm.name }));

/** @type {(vms: Named[], isAtOnce?: boolean) => unknown} */
export const stop = (vms, isAtOnce = false) =>
  forEach("operator", "Stop", vms, "StopVm", ({ turnOff }, vm) => ({ vm: vm.name, turnOff }), [
    { name: "turnOff", label: "Turn off without shutting down the guest", type: "checkbox", value: isAtOnce },
  ]);

/** @type {(vm: string, node: string) => unknown} */
export const keepCopy = (vm, node) =>
  administer("Keep", `${vm} on ${node}`, "KeepVm", () => ({ vm, node }), [], {
    text: `Keep ${vm} on ${node}`,
    about: "Turn off the other copy first. Drover neither turns it off nor deletes it.",
  });

/** @param {api.DiscoveredVm[]} found */
export const addVms = (found) =>
  forEach(
    "administrator",
    "Add",
    found,
    "AddVm",
    ({ care, takeOver }, { name, node, hypervisorId, role }) => ({
      node,
      ...(takeOver && role && { takeOver }),
      spec: { name, hypervisorId, care: care || (role && !takeOver ? "Watched" : undefined) },
    }),
    [
      {
        name: "care",
        label: "Protection level",
        choices: choices({
          "": "Highest possible",
          Moved: sentence(PROTECTION_LEVELS.Moved),
          Watched: sentence(PROTECTION_LEVELS.Watched),
        }),
      },
      ...(found.some((vm) => vm.role)
        ? [{ name: "takeOver", label: "Adopt roles from the Windows failover cluster", type: "checkbox" }]
        : []),
    ],
  );

/**
 * Offers these values for the settings of a VM, or without one, of the cluster.
 * @type {(vm: string, proposed: Record<string, string>) => unknown}
 */
export function setValues(vm, proposed) {
  const names = Object.keys(proposed);
  /** @param {Form} form */
  const request = (form) =>
    names.every((name) => form[name]) && { ...(vm && { vm }), values: Object.fromEntries(names.map((name) => [name, form[name]])) };
  const fields = names.map((name) => ({ name, label: name, value: proposed[name] }));
  const text = "Change " + names.join(" and ");
  return administer("Change", vm || "the settings", vm ? "SetVm" : "SetConfig", request, fields, {
    text,
    name: vm ? `${text}: ${vm}` : text,
  });
}

/** @param {Named[]} vms */
export const removeVms = (vms) => forEach("administrator", "Remove", vms, "RemoveVm", (form, vm) => ({ vm: vm.name }));

/**
 * Sends only the settings that differ from the present ones, which are not known for several VMs.
 * @type {(vms: Named[], settings: api.Setting[], present?: Record<string, string>) => unknown}
 */
export function setVms(vms, settings, present = {}) {
  /** @type {(form: Form, vm: Named) => Request} */
  const request = (form, vm) => {
    const changed = settings.filter(({ name }) => form[name] !== (present[name] ?? ""));
    return changed.length && { vm: vm.name, values: Object.fromEntries(changed.map(({ name }) => [name, form[name]])) };
  };
  const fields = settings.map((setting) => ofSetting(setting, present[setting.name]));
  return settings.length ? forEach("administrator", "Change", vms, "SetVm", request, fields, "Change a setting.") : nothing;
}

const EARLIER = { name: "startAfter", label: "Starts after", listOf: "VMs" };

export const addStartOrder = () =>
  button("administrator", {
    verb: "Add",
    object: "a start order",
    method: "SetVm",
    fields: [{ name: "vms", label: "VMs", listOf: "VMs" }, EARLIER],
    about: "The VMs keep their existing start dependencies.",
    requests: (form, offered) =>
      (form.startAfter ? namesIn(form.vms) : []).map((vm) => {
        const startAfter = listed([...(offered?.startAfter.get(vm.toLowerCase()) ?? []), ...namesIn(form.startAfter)]);
        return { subject: vm, request: { vm, values: { startAfter } } };
      }),
  });

/** @param {api.VmStatus} vm */
export function setStartOrder({ name, spec }) {
  const value = listed(spec.startAfter);
  /** @param {Form} form */
  const request = ({ startAfter }) => startAfter !== value && { vm: name, values: { startAfter } };
  return administer("Change", "the start order of " + name, "SetVm", request, [{ ...EARLIER, value }], {
    hint: "Edit the list, or clear it to remove all start dependencies.",
  });
}

export const arm = () => administer("Resume", "automatic failover", "Arm", () => ({}), [], { text: "Resume automatic failover" });

export const disarm = () =>
  administer("Suspend", "automatic failover", "Disarm", ({ seconds }) => (seconds ? { length: Number(seconds) } : {}), [
    {
      name: "seconds",
      label: "Duration",
      choices: choices({ 1800: "30 minutes", 7200: "2 hours", 28800: "8 hours", "": "Until resumed" }),
    },
  ]);

export const addRule = () =>
  administer(
    "Add",
    "a rule",
    "AddRule",
    ({ name, kind, scope, vms, enforced }) =>
      name && namesIn(vms).length > 1 && { rule: { name, kind, enforced, vms: namesIn(vms), ...(scope && { scope }) } },
    [
      { name: "name", label: "Name" },
      { name: "vms", label: "VMs", listOf: "VMs" },
      { name: "kind", label: "Keep the VMs", choices: choices({ Separate: "Apart (anti-affinity)", Together: "Together (affinity)" }) },
      { name: "scope", label: "Scope", choices: choices({ "": "Host", Rack: "Rack", Site: "Site" }) },
      { name: "enforced", label: "Enforce the rule, even if VMs must migrate or stay off", type: "checkbox" },
    ],
    { hint: "Enter a name and at least two VMs." },
  );

/** @param {string} name */
export const removeRule = (name) => administer("Remove", "rule " + name, "RemoveRule", () => ({ name }));

/**
 * Adds a rack, or changes the one that is given.
 * @param {api.Rack} [rack]
 */
export const setRack = (rack) =>
  administer(
    rack ? "Change" : "Add",
    rack ? "rack " + rack.name : "a rack",
    "SetRack",
    ({ name = rack?.name, site, nodes }) => name && nodes && { rack: { ...rack, name, site, nodes: namesIn(nodes) } },
    [
      ...(rack ? [] : [{ name: "name", label: "Name" }]),
      { name: "nodes", label: "Hosts", listOf: "nodes", value: rack?.nodes.join(", ") },
      { name: "site", label: "Site", value: rack?.site, hint: "if this is empty, the rack counts as a separate site" },
    ],
    { hint: "Enter a name and at least one host." },
  );

/** @param {string} name */
export const removeRack = (name) => administer("Remove", "rack " + name, "RemoveRack", () => ({ name }));

/** @param {api.Setting} setting */
export function setConfig(setting) {
  const { name, value, defaultValue } = setting;
  const field = { ...ofSetting(setting, value), name: "value", label: "New value", placeholder: defaultValue };
  /** @param {Form} form */
  const request = (form) => form.value !== value && { values: { [name]: form.value } };
  return administer("Change", `“${setting.label || name}”`, "SetConfig", request, [field], {
    hint: `Change the value. The default is ${defaultValue || "none"}.`,
  });
}
