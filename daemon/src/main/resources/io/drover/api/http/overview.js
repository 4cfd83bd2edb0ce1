// The cluster's verdict in one sentence, and each cause of trouble in one line with the button that helps.
import { html, nothing } from "./lit-html.js";
import { address, badge, counted, plain, sentence, some, time, total, windowsRoles, withCommand } from "./format.js";
import { openFailover, story } from "./failover.js";
import { live } from "./live.js";
import { progress } from "./maintenance.js";
import { failOverButton } from "./replicas.js";
import * as actions from "./actions.js";

/** @import * as api from "./api.js" */
/** @import {Destination} from "./format.js" */
/** @import {Cause, Snapshot} from "./live.js" */
/** @typedef {Record<string, ((subject: string, cause: Cause) => unknown) | undefined>} Buttons */

/** @type {(text: string, place: Destination) => unknown} */
const link = (text, place) => html`<a class="button" href=${address(place)}>${text}</a>`;
/** @param {string} name */
const openHost = (name) => link(`Open ${name}`, { view: "host", name });
/** @param {string} name */
const openVm = (name) => (name ? link(`Open ${name}`, { view: "vm", name }) : link("View VMs", { view: "vms", sort: "-state" }));

/**
 * The buttons for a cause: by its remedy, or else by its kind. Each takes its subject.
 * @type {Buttons}
 */
const BY_REMEDY = {
  arm: actions.arm,
  restore: actions.arm,
  choose_copy: (vm, { nodes }) => nodes.map((node) => actions.keepCopy(vm, node)),
  fail_over_replicas: (node) => [openHost(node), failOverButton({ node })],
  force_quorum_for_replicas: (_, { nodes }) => nodes.map((name) => link("What a failover would lose", { view: "host", name })),
  repair_or_fail_over: (vm, { nodes: [node] }) => [openVm(vm), failOverButton(vm ? { vms: [vm] } : { node })],
  clear_quarantine: actions.clearQuarantine,
  resume_maintenance: () => [actions.resumeMaintenance(), actions.cancelMaintenance()],
  clear_faults: (node, { vmCount }) => (vmCount ? actions.drain(node) : actions.clearFaults(node)),
};
/** @type {Buttons} */
const BY_KIND = {
  drain_failed: (node) => [link("Remaining VMs", { view: "host", name: node }), actions.drain(node, "Drain again")],
  maintenance_failed: (node) => [openHost(node), actions.resume(node)],
  update_missed: (node, { cause }) => [
    link("View updates", { view: "operations" }),
    cause === "update_failed" ? actions.dismissFailedUpdate(node) : actions.dismissMissedUpdates(node),
  ],
  windows_cluster_degraded: (part, { nodes }) => nodes.map(openHost),
  fencing_device: openHost,
  node_away: openHost,
  node_down: openHost,
  node_too_old: openHost,
  node_unhealthy: openHost,
  replication_failing: openVm,
  replication_unknown: openVm,
  vm_down: openVm,
  vm_hung: openVm,
  vm_kept: openVm,
  vm_paused: openVm,
  vm_unmonitored: openVm,
  vm_unprotected: openVm,
  vm_unsafe: openVm,
  rule_broken: () => link("View rules", { view: "placement" }),
  no_spare_room: () => link("View capacity", { view: "capacity" }),
};

/**
 * What no button can do stays in sight.
 * @type {Record<string, string>}
 */
const IN_SIGHT = {
  restart_agent: "Restart its agent, or switch the host off and confirm that it is off.",
  start_host: "Start the host. It rejoins the cluster automatically.",
  rejoin_host: "Start the host. It has missed the replacement of the CA, and must rejoin with a token.",
  fail_over_replicas:
    "Nothing restarts its replicated VMs automatically. Start the host, which loses no data, or fail its VMs over to their replicas.",
  force_quorum_for_replicas:
    "Start the host, which loses no data. Or keep it off, force quorum on the command line, and fail its VMs over.",
  repair_or_fail_over: "Repair the storage or the host, which loses no data, or fail over to the replica.",
  keep_old_copies_off: "Disconnect the host before you start it: Hyper-V may start the old copies of VMs that have failed over.",
  check_host: "Check the host's power, network and agent.",
  check_disks: "Check that its storage is reachable and has free space. Turning it off loses its unsaved data.",
  check_windows_node: "Check that the host is on, and that its cluster service is running.",
  start_role: "Find the cause in Failover Cluster Manager, and start the role there.",
  check_volume: "Check the storage and the paths to it.",
  check_pool: "Find the disks that are not healthy, and replace failed ones.",
  await_repair: "Keep all nodes up and resumed until the repair has ended.",
  end_storage_maintenance: "If nobody works on the disks, take them out of storage maintenance mode.",
  check_windows_witness: "Check that the nodes reach its share, disk or cloud account, and bring it online.",
  add_windows_witness: "Add a file share, disk or cloud witness in Failover Cluster Manager.",
  start_windows_nodes: "Start the missing nodes where they can reach the others, without a quorum of their own.",
  free_volume_space: "Delete old checkpoints, move disks to another volume, or extend it.",
  check_windows_network: "Check the cables, switches and adapters.",
  check_signal: "Fix the cause. If Drover misreads a sound cluster, ignore the signal in the settings.",
};

/** @type {(cause: Cause, hasButton: boolean) => unknown} */
function nextStep({ kind, cause, remedy, toDo, vmCount }, hasButton) {
  if (kind === "update_missed" && cause === "update_failed")
    return "Fix the host or remove the patch. No rolling update starts until you dismiss this.";
  if (remedy === "clear_faults") return vmCount ? "Drain the host and repair it." : "Repair the host, and then clear its faults.";
  return IN_SIGHT[remedy] ?? (toDo && !hasButton ? withCommand(sentence(toDo)) : "");
}

/**
 * Returns why the first VM waits, why a drain has left it, or why the first host was not updated.
 * @type {(cause: Cause, status: api.GetStatusResponse) => string | undefined}
 */
function reason({ kind, subject, why, details }, { operations }) {
  if (kind === "update_missed" || kind === "conflicting_copy") return details[0];
  if (kind === "windows_cluster_degraded" && details.length === 1) return sentence(details[0]);
  const drain = kind === "drain_failed" && operations.find((each) => each.kind === "Drain" && each.node === subject);
  const left = drain && drain.steps.find((step) => step.state === "Failed");
  return left ? `${left.vm} was not migrated: ${left.message}` : why;
}

/**
 * Warns if a cause's host has taken the last spare vote with it.
 * @type {(cause: Cause, status: api.GetStatusResponse) => string}
 */
const lastVote = ({ subject }, { quorum }) =>
  quorum?.spare === 0 && !quorum.unneeded && quorum.voters.some(({ node, alive }) => node === subject && !alive)
    ? " If one more voter fails, the cluster loses quorum."
    : "";

const isBrief = () => live.view !== "hosts";

/**
 * Nobody has to act on a normal part of a rolling update or a planned failover.
 * @param {Cause} cause
 */
const plannedLine = ({ title }) => html`<li><span>${badge("planned", "busy")} ${title}</span></li>`;

/**
 * The worst problem is the headline. Outside the Hosts view, all but its title and buttons is folded away.
 * @type {(cause: Cause, snapshot: Snapshot, isHeadline: boolean) => unknown}
 */
function line(cause, snapshot, isHeadline) {
  const { title, isCritical, kind, remedy, subject, toDo, vms, vmCount, details, count } = cause;
  const why = reason(cause, snapshot.status);
  const failover = openFailover(snapshot, cause);
  const buttons = BY_REMEDY[remedy] ?? BY_KIND[kind];
  // A cause leaves a VM out while a host tries to start it, but the failover counts it until it runs.
  const affected = vmCount && vms[0] !== subject ? `Affects ${some(vms, Math.max(vmCount, failover?.down ?? 0))}. ` : "";
  const explanation = [
    why ? html`<span class="advice">${withCommand(why)}.</span>` : nothing,
    html`<span class="advice">${affected}${nextStep(cause, Boolean(buttons))}${lastVote(cause, snapshot.status)}</span>`,
  ];
  return html`
    <li>
      <details>
        <summary>
          <span>${badge(isCritical ? "critical" : "warning", isCritical ? "bad" : "warn")} <b id=${isHeadline ? "verdict" : nothing} aria-live=${isHeadline ? "polite" : nothing}>${title}</b></span>
          ${isBrief() ? nothing : explanation}
        </summary>
        ${isBrief() ? explanation : nothing}
        ${details.map((text) => html`<p>${withCommand(sentence(plain(text)))}</p>`)}
        ${count > details.length ? html`<p>And ${count - details.length} more.</p>` : nothing}
        ${toDo && buttons ? html`<p>${withCommand("To do: " + toDo)}</p>` : nothing}
      </details>
      <div class="buttons">${failover ? story(failover) : nothing} ${buttons?.(subject, cause)}</div>
    </li>`;
}

/** @param {Snapshot} snapshot */
function protection({ guarded, recoverable, unguarded, off, roles, guardedRoles }) {
  /** @type {([count: number, kind: string] | 0 | false)[]} */
  const kinds = [
    (guarded || !recoverable) && [guarded, "highly available"],
    recoverable && [recoverable, recoverable === 1 ? "recoverable from its replica" : "recoverable from replicas"],
    unguarded && [unguarded, "without failover"],
    off && [off, "off"],
  ];
  const own =
    kinds
      .filter((each) => Array.isArray(each))
      .map(([count, kind], at) => `${at ? count.toLocaleString("en") : counted(count, "VM")} ${kind}`)
      .join(", ") + ".";
  if (!roles) return own;
  const others = guarded || recoverable ? own : unguarded ? `${counted(unguarded, "other VM")} without failover.` : "";
  return `${guardedRoles === roles ? "" : guardedRoles.toLocaleString("en") + " of "}${counted(roles, "role")} protected by Windows. ${others}`.trim();
}

/**
 * Returns the mood and a sentence, and the cause that is the headline in place of that sentence, if there is one.
 * @type {(snapshot: Snapshot) => [mood: string, text: string, headline?: Cause]}
 */
function verdict(snapshot) {
  const { status, problems, guarded, recoverable, unguarded, roles, causes, occupied } = snapshot;
  const unplanned = causes.filter(({ isPlanned }) => !isPlanned);
  const count = problems - causes.length + unplanned.length;
  const [worst] = unplanned;
  const work = causes.every(({ cause }) => cause === "planned_failover") ? "A planned failover is in progress" : "A host is being updated";
  if (problems && !count) return ["busy", `${work}. ${protection(snapshot)}`];
  if (worst?.remedy === "force_quorum_for_replicas") return ["bad", "", worst];
  if (status.health === "NoCoordinator") {
    return [
      "bad",
      status.windowsClusters.length
        ? `Drover has no coordinator${status.vms.every((vm) => vm.windowsRole) ? "" : ", so it cannot fail over its own VMs"}. Windows still fails over its roles.`
        : "The cluster has no coordinator, so it cannot fail over or migrate VMs.",
    ];
  }
  if (count) return [worst?.isCritical ? "bad" : "warn", `${counted(count, "problem")}. ${protection(snapshot)}`, worst];
  if (occupied && !progress(status)) {
    const runs = `still runs ${counted(occupied.vms, "VM")}`;
    return occupied.isDraining
      ? ["busy", `${occupied.name} is being drained, and ${runs}. Do not reboot it yet.`]
      : ["warn", `${occupied.name} is paused, but ${runs}. Drain it before you reboot it.`];
  }
  if (unguarded && !guarded && !recoverable && !roles)
    return ["warn", `No problems, but ${counted(unguarded, "VM")} ${unguarded === 1 ? "is" : "are"} not highly available.`];
  return ["good", `No problems. ${protection(snapshot)}`];
}

/** @param {Snapshot} snapshot */
function figures({ status, nodes, vms, outside, openNodes }) {
  /** @type {(count: number, all: number, noun: string) => string} */
  const part = (count, all, noun) => (count === all ? "" : `${count.toLocaleString("en")} of `) + counted(all, noun);
  const roles = windowsRoles(status);
  const online = roles.filter(({ state, isStranded }) => state === "online" && !isStranded);
  const others = roles.filter(({ monitored }) => !monitored);
  // The monitored roles are among the VMs.
  const all = total(vms) + others.length;
  const count = (vms.Running ?? 0) + (vms.Migrating ?? 0) + online.filter(({ monitored }) => !monitored).length;
  const running = all ? part(count, all, "VM") + " running" : "no clustered VMs";
  return html`
    <p class="muted" id="figures">
      ${part(nodes.Up ?? 0, total(nodes), "node")} in service · ${running}
      ${outside ? html`· <a href="#discover">${outside.toLocaleString("en")} unclustered</a>` : nothing}
      · coordinator: ${status.coordinator} ${openNodes ? "· unauthenticated cluster" : nothing}
    </p>`;
}

/**
 * Advice is collapsed where it would push problems off a small screen, and outside the Hosts view.
 * @param {Snapshot} snapshot
 */
const adviceList = ({ status, problems }) => html`
  <details id="advice" ?open=${!problems && !isBrief()}>
    <summary>Advice (${status.advice.length})</summary>
    ${status.advice.map((text) => html`<p class="advice">${withCommand(sentence(text))}</p>`)}
  </details>`;

/** @type {(snapshot: Snapshot, headline?: Cause) => unknown} */
function problemList(snapshot, headline) {
  const { problems, causes } = snapshot;
  const all = headline ? [headline, ...causes.filter((cause) => cause !== headline)] : causes;
  const shown = isBrief() ? all.slice(0, 1) : all;
  return html`
    <ul id="problems">
      ${shown.map((cause) => (cause.isPlanned ? plannedLine(cause) : line(cause, snapshot, cause === headline)))}
      ${problems > shown.length && !isBrief() ? html`<li>And ${problems - shown.length} more.</li>` : nothing}
    </ul>`;
}

/** @param {api.GetStatusResponse} status */
const lastKnown = ({ knownAt, answeredBy }) =>
  knownAt
    ? html`<p class="muted" id="known">${answeredBy} shows its own VMs as they are, and all else as it was at ${time(knownAt)}.</p>`
    : html`<p class="muted" id="known">${answeredBy} has no copy of the cluster database, so the hosts and VMs are not known.</p>`;

/** @param {Snapshot} snapshot */
export function overview(snapshot) {
  const { status, problems, causes } = snapshot;
  const [mood, text, headline] = verdict(snapshot);
  const update = causes.some(({ kind }) => kind.startsWith("maintenance")) ? "" : progress(status);
  const others = isBrief() && problems > 1 ? html`<p><a href="#hosts">${counted(problems - 1, "more problem")}</a></p>` : nothing;
  return html`
    <section class="verdict ${mood} ${isBrief() ? "brief" : ""}" aria-label="Cluster status">
      ${headline ? problemList(snapshot, headline) : html`<p id="verdict" aria-live="polite">${text}</p>`}
      <div class="totals">
        ${others} ${headline && text && !isBrief() ? html`<p class="muted">${text}</p>` : nothing}
        ${status.coordinator && !(isBrief() && (headline || update)) ? figures(snapshot) : nothing}
        ${status.health === "NoCoordinator" ? lastKnown(status) : nothing}
      </div>
      ${update && !(isBrief() && headline) ? html`<p id="rolling-update">The <a href="#operations">rolling update</a> ${update}</p>` : nothing}
      ${problems && !headline && !isBrief() ? problemList(snapshot) : nothing}
      ${status.advice.length && ["hosts", "operations"].includes(live.view ?? "") ? adviceList(snapshot) : nothing}
    </section>`;
}
