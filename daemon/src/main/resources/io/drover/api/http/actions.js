// One button for each thing that the page can do. Each names its call, its form, and the role that it needs.
import { html, nothing } from "./lit-html.js";
import { live } from "./live.js";
import { ask } from "./dialog.js";

const ROLES = ["viewer", "operator", "administrator", "agent"];

/** Only hides what would be refused: the agent checks the role itself. */
const button = (role, verb, object, method, request, fields = []) =>
  ROLES.indexOf(live.snapshot.role) < ROLES.indexOf(role)
    ? nothing
    : html`<button aria-label="${verb} ${object}" @click=${() => ask({ verb, object, method, request, fields })}>${verb}</button>`;

const operate = button.bind(null, "operator");
const administer = button.bind(null, "administrator");

export const drain = (node) =>
  operate("Drain", node, "DrainNode", ({ force, leaveOthers }) => ({ node, force, leaveOthers }), [
    { name: "force", label: "Restart VMs that cannot move live", type: "checkbox" },
    { name: "leaveOthers", label: "Leave VMs that are only watched or not clustered", type: "checkbox" },
  ]);

export const resume = (node) =>
  operate("Resume", node, "ResumeNode", ({ failback }) => ({ node, failback }), [
    { name: "failback", label: "Bring its VMs back", choices: { Immediate: "Now", Policy: "As each VM's settings say", None: "No" } },
  ]);

export const evacuate = (node) => operate("Evacuate", node, "EvacuateNode", () => ({ node }));

export const balance = () => operate("Balance", "the hosts", "Balance", () => ({}));

export const clearQuarantine = (node) => operate("Release", node + " from quarantine", "ClearQuarantine", () => ({ node }));

export const clearFaults = (node) => operate("Clear", "the faults of " + node, "ClearFaults", () => ({ node }));

export const cancel = (id, title) => operate("Cancel", title.toLowerCase(), "CancelOperation", () => ({ id }));

export const migrate = (vm, targets) =>
  operate("Migrate", vm, "MigrateVm", ({ target, kind }) => ({ vm, target, kind }), [
    { name: "target", label: "To", choices: { "": "The best host", ...Object.fromEntries(targets.map((node) => [node, node])) } },
    { name: "kind", label: "How", choices: { Live: "Live", Quick: "Save and restore", Restart: "Shut down and start" } },
  ]);

export const start = (vm) => operate("Start", vm, "StartVm", () => ({ vm }));

export const stop = (vm) =>
  operate("Stop", vm, "StopVm", ({ turnOff }) => ({ vm, turnOff }), [
    { name: "turnOff", label: "Turn it off without a shutdown", type: "checkbox" },
  ]);

export const addVm = ({ name, node, hypervisorId }) =>
  administer("Add", `${name} on ${node}`, "AddVm", ({ care }) => ({ node, spec: { name, hypervisorId, ...(care && { care }) } }), [
    { name: "care", label: "Care", choices: { "": "As much as it can have", Moved: "Moved, but not restarted", Watched: "Only watched" } },
  ]);

export const setVm = (vm, settings) =>
  administer("Change", vm, "SetVm", ({ setting, value }) => ({ vm, values: { [setting]: value } }), [
    { name: "setting", label: "Setting", choices: Object.fromEntries(settings.map(({ name, meaning }) => [name, `${name}: ${meaning}`])) },
    { name: "value", label: "New value" },
  ]);

export const arm = () => administer("Arm", "the cluster", "Arm", () => ({}));

export const disarm = () =>
  administer("Disarm", "the cluster", "Disarm", ({ seconds }) => (seconds ? { length: Number(seconds) } : {}), [
    { name: "seconds", label: "For", choices: { 1800: "30 minutes", 7200: "2 hours", 28800: "8 hours", "": "Until it is armed" } },
  ]);

export const addRule = () =>
  administer(
    "Add",
    "a rule",
    "AddRule",
    ({ name, kind, vms, enforced }) => ({
      rule: {
        name,
        kind,
        enforced,
        vms: vms
          .split(",")
          .map((vm) => vm.trim())
          .filter(Boolean),
      },
    }),
    [
      { name: "name", label: "Name" },
      { name: "kind", label: "Keep the VMs", choices: { Separate: "On separate hosts", Together: "Together" } },
      { name: "vms", label: "VMs, separated by commas" },
      { name: "enforced", label: "Enforce it: move VMs, and keep them waiting", type: "checkbox" },
    ],
  );

export const removeRule = (name) => administer("Remove", "rule " + name, "RemoveRule", () => ({ name }));

export const setConfig = ({ name, value }) =>
  administer("Change", name, "SetConfig", (form) => ({ values: { [name]: form.value } }), [
    { name: "value", label: "New value; empty for the default", value },
  ]);
