// The cluster's verdict in one sentence, and each cause of trouble in one line with the button that helps.
import { html, nothing } from "./lit-html.js";
import { badge, counted, link, plain, sentence, some, time, total, windowsRoles } from "./format.js";
import { controlsOf, remedy, stepsOr, toDo } from "./remedy.js";
import { openFailover, story } from "./failover.js";
import { live } from "./live.js";
import { progress } from "./maintenance.js";
import { openHost, openVm } from "./controls.js";

/** @import * as api from "./api.js" */
/** @import {Cause, Snapshot} from "./live.js" */

/**
 * Links to the pages of what a cause is about, unless its remedy does.
 * @param {Cause} cause
 */
function pagesOf({ kind, remedy: label, subject, nodes, steps }) {
  if (label === "force_quorum_for_replicas") return nodes.map((name) => link("What a failover would lose", { view: "host", name }));
  if (steps.some(({ action }) => action && /^(show_node|show_vm|explain_vm)$/.test(action.kind))) return nothing;
  if (/^(vm|replication)_/.test(kind)) return subject ? openVm(subject) : link("View VMs", { view: "vms", sort: "-state" });
  if (kind === "drain_failed" && subject) return link("Remaining VMs", { view: "host", name: subject });
  if (/^(node_.*|maintenance_failed|fencing_device)$/.test(kind)) return subject ? openHost(subject) : nothing;
  if (kind === "update_missed") return link("View updates", { view: "operations" });
  return kind === "windows_cluster_degraded" ? nodes.map(openHost) : nothing;
}

/**
 * Returns why the first VM waits, why a drain has left it, or why the first host was not updated.
 * @type {(cause: Cause, status: api.GetStatusResponse) => string | undefined}
 */
function reason({ kind, subject, why, details }, { operations }) {
  if (kind === "update_missed" || kind === "conflicting_copy") return details[0]?.text;
  if (kind === "windows_cluster_degraded" && details.length === 1) return sentence(details[0].text);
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
  const { title, isCritical, subject, steps, vms, vmCount, details, count } = cause;
  const why = reason(cause, snapshot.status);
  const failover = openFailover(snapshot, cause);
  // A cause leaves a VM out while a host tries to start it, but the failover counts it until it runs.
  const affected = vmCount && vms[0] !== subject ? `Affects ${some(vms, Math.max(vmCount, failover?.down ?? 0))}. ` : "";
  const explanation = [
    why ? html`<span class="advice">${plain(why)}.</span>` : nothing,
    html`<span class="advice">${affected}${lastVote(cause, snapshot.status)}</span>`,
  ];
  return html`
    <li>
      <details>
        <summary>
          <span>${badge(isCritical ? "critical" : "warning", isCritical ? "bad" : "warn")} <b id=${isHeadline ? "verdict" : nothing} aria-live=${isHeadline ? "polite" : nothing}>${title}</b></span>
          ${isBrief() ? nothing : explanation}
        </summary>
        ${isBrief() ? explanation : nothing}
        ${details.map((each) => html`<p>${sentence(plain(each.text))}. ${remedy(each.steps)}</p>`)}
        ${count > details.length ? html`<p>And ${count - details.length} more.</p>` : nothing}
        ${isBrief() ? toDo(steps) : nothing}
      </details>
      <div class="buttons">${failover ? story(failover) : nothing} ${pagesOf(cause)} ${isBrief() ? controlsOf(steps) : nothing}</div>
      ${isBrief() ? nothing : toDo(steps)}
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

/** @param {Cause[]} causes */
function plannedWork(causes) {
  if (causes.length && causes.every(({ cause }) => cause === "planned_failover")) return "A planned failover is in progress";
  return causes.length && causes.every(({ kind, cause }) => kind === "vm_down" && cause === "dependency")
    ? "VMs are starting in their order"
    : "A host is being updated";
}

/**
 * Words the agent's verdict. Returns a sentence, and the cause that is the headline in its place, if there is one.
 * @type {(snapshot: Snapshot) => [text: string, headline?: Cause]}
 */
function verdict(snapshot) {
  const { status, mood, problems, guarded, recoverable, unguarded, roles, causes, occupied } = snapshot;
  const unplanned = causes.filter(({ isPlanned }) => !isPlanned);
  const count = problems - causes.length + unplanned.length;
  const [worst] = unplanned;
  // While a host is away on purpose, fewer roles can fail over, and that is no news.
  if (problems && !count) return [`${plannedWork(causes)}. ${roles ? "" : protection(snapshot)}`.trim()];
  if (worst?.remedy === "force_quorum_for_replicas") return ["", worst];
  if (status.health === "NoCoordinator") {
    const stopped = unplanned.find(({ cause }) => cause === "windows_stopped");
    if (stopped) return ["", stopped];
    return [
      status.windowsClusters.length
        ? `Drover has no coordinator${status.vms.every((vm) => vm.windowsRole) ? "" : ", so it cannot fail over its own VMs"}. Windows still fails over its roles.`
        : "The cluster has no coordinator, so it cannot fail over or migrate VMs.",
    ];
  }
  if (count) return [`${counted(count, "problem")}. ${protection(snapshot)}`, worst];
  if (mood === "busy" && (progress(status) || !occupied)) return [`${plannedWork(causes)}. ${roles ? "" : protection(snapshot)}`.trim()];
  if (occupied) {
    const runs = `still runs ${counted(occupied.vms, "VM")}`;
    return [
      occupied.isDraining
        ? `${occupied.name} is being drained${occupied.vms ? ", and " + runs : ""}. Do not reboot it yet.`
        : `${occupied.name} is paused, but ${runs}. Drain it before you reboot it.`,
    ];
  }
  if (unguarded && !guarded && !recoverable && !roles)
    return [`No problems, but ${counted(unguarded, "VM")} ${unguarded === 1 ? "is" : "are"} not highly available.`];
  return [`No problems. ${protection(snapshot)}`];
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
    ${stepsOr(status.adviceSteps, ...status.advice).map((step) => html`<p class="advice">${remedy([step])}</p>`)}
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
function lastKnown({ knownAt, answeredBy }) {
  if (isBrief()) return html`<p class="muted" id="known">${knownAt ? ["As of ", time(knownAt)] : "Nothing is known"}</p>`;
  return knownAt
    ? html`<p class="muted" id="known">${answeredBy} shows its own VMs as they are, and all else as it was at ${time(knownAt)}.</p>`
    : html`<p class="muted" id="known">${answeredBy} has no copy of the cluster database, so the hosts and VMs are not known.</p>`;
}

/** @param {Snapshot} snapshot */
export function overview(snapshot) {
  const { status, problems, causes } = snapshot;
  const { mood } = snapshot;
  const [text, headline] = verdict(snapshot);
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
