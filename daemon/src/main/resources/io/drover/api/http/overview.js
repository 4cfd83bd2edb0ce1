// The cluster's verdict in one sentence, and each cause of trouble in one line with the button that helps.
import { html, nothing } from "./lit-html.js";
import { address, badge, counted, plain, sentence, some, total, withCommand } from "./format.js";
import { openFailover, story } from "./failover.js";
import { live } from "./live.js";
import { progress } from "./maintenance.js";
import * as actions from "./actions.js";

const link = (text, place) => html`<a class="button" href=${address(place)}>${text}</a>`;
const openHost = (name) => link(`Open ${name}`, { view: "host", name });
const openVm = (name) => (name ? link(`Open ${name}`, { view: "vm", name }) : link("The VMs", { view: "vms", sort: "-state" }));

/** The buttons for a cause: by its remedy, or else by its kind. Each takes its subject. */
const BY_REMEDY = {
  arm: actions.arm,
  restore: actions.arm,
  choose_copy: (vm, { nodes }) => nodes.map((node) => actions.keepCopy(vm, node)),
  clear_quarantine: actions.clearQuarantine,
  resume_maintenance: () => [actions.resumeMaintenance(), actions.cancelMaintenance()],
  clear_faults: (node, { vmCount }) => (vmCount ? actions.drain(node) : actions.clearFaults(node)),
};
const BY_KIND = {
  drain_failed: (node) => [link("What stays", { view: "host", name: node }), actions.drain(node, "Drain again")],
  maintenance_failed: (node) => [openHost(node), actions.resume(node)],
  update_missed: (node) => [link("Updates", { view: "operations" }), actions.dismissMissedUpdates(node)],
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
  rule_broken: () => link("The rules", { view: "placement" }),
  no_spare_room: () => link("Capacity", { view: "capacity" }),
};

/** What no button can do stays in sight. */
const IN_SIGHT = { start_host: "Start the host; it rejoins by itself.", check_host: "Check its power, its network and its agent." };

function nextStep({ remedy, toDo, vmCount }, hasButton) {
  if (remedy === "clear_faults") return vmCount ? "Drain it, and have it repaired." : "Have it repaired, and then clear its faults.";
  return IN_SIGHT[remedy] ?? (toDo && !hasButton ? withCommand(sentence(toDo)) : "");
}

/** Returns why the first VM waits, why a drain has left it, or why the first host was not updated. */
function reason({ kind, subject, why, details }, { operations }) {
  if (kind === "update_missed" || kind === "conflicting_copy") return details[0];
  const drain = kind === "drain_failed" && operations.find((each) => each.kind === "Drain" && each.node === subject);
  const left = drain && drain.steps.find((step) => step.state === "Failed");
  return left ? `${left.vm} stays: ${left.message}` : why;
}

/** Returns the reasons that the top of the page gives, so that a view need not repeat them. */
export const reasons = ({ causes, status }) => causes.map((cause) => reason(cause, status)).filter(Boolean);

/** Warns if a cause's host has taken the last spare vote with it. */
const lastVote = ({ subject }, { quorum }) =>
  quorum?.spare === 0 && quorum.voters.some(({ node, alive }) => node === subject && !alive)
    ? " The loss of one more voter would stop the cluster."
    : "";

function line(cause, snapshot) {
  const { title, isCritical, kind, remedy, subject, toDo, vms, vmCount, details, count } = cause;
  const why = reason(cause, snapshot.status);
  const failover = openFailover(snapshot, cause);
  const buttons = BY_REMEDY[remedy] ?? BY_KIND[kind];
  // A cause leaves a VM out while a host tries to start it, but the failover counts it until it runs.
  const affected = vmCount && vms[0] !== subject ? `Affects ${some(vms, Math.max(vmCount, failover?.down ?? 0))}. ` : "";
  return html`
    <li>
      <details>
        <summary>
          <span>${badge(isCritical ? "critical" : "warning", isCritical ? "bad" : "warn")} <b>${title}</b></span>
          ${why ? html`<span class="advice">${plain(why)}.</span>` : nothing}
          <span class="advice">${affected}${nextStep(cause, buttons)}${lastVote(cause, snapshot.status)}</span>
        </summary>
        ${details.map((text) => html`<p>${withCommand(sentence(plain(text)))}</p>`)}
        ${count > details.length ? html`<p>And ${count - details.length} more.</p>` : nothing}
        ${toDo && buttons ? html`<p>${withCommand("To do: " + toDo)}</p>` : nothing}
      </details>
      <div class="buttons">${failover ? story(failover) : nothing} ${buttons?.(subject, cause)}</div>
    </li>`;
}

function verdict({ status, nodes, problems, guarded, unguarded, off, causes }) {
  if (status.health === "NoCoordinator") return ["bad", "Nothing is being decided: the cluster has no coordinator."];
  const care = `${counted(guarded, "VM")} protected${unguarded ? `, ${unguarded.toLocaleString("en")} not` : ""}${off ? `, ${off.toLocaleString("en")} off` : ""}`;
  if (problems) return [causes[0].isCritical ? "bad" : "warn", `${counted(problems, "problem")} to look at. ${care}.`];
  if (unguarded && !guarded)
    return ["warn", `Nothing is wrong, but ${counted(unguarded, "VM")} ${unguarded === 1 ? "is" : "are"} not protected.`];
  return ["good", `${unguarded || nodes.Paused ? "Nothing is wrong" : "All is well"}. ${care}.`];
}

function figures({ status, nodes, vms, outside, openNodes }) {
  const part = (count, all, noun) => (count === all ? "" : `${count.toLocaleString("en")} of `) + counted(all, noun);
  const running = total(vms) ? part((vms.Running ?? 0) + (vms.Migrating ?? 0), total(vms), "VM") + " running" : "no VM added";
  return html`
    <p class="muted" id="figures">
      ${part(nodes.Up ?? 0, total(nodes), "host")} in service · ${running}
      ${outside ? html`· <a href="#discover">${outside.toLocaleString("en")} outside the cluster</a>` : nothing}
      · ${status.coordinator} coordinates ${openNodes ? "· open to whoever reaches it" : nothing}
    </p>`;
}

/** Advice is collapsed where it would push problems or another task off a small screen. */
const adviceList = ({ status, problems }) => html`
  <details id="advice" ?open=${!problems && ["hosts", "operations"].includes(live.view)}>
    <summary>Advice (${status.advice.length})</summary>
    ${status.advice.map((text) => html`<p class="advice">${withCommand(sentence(text))}</p>`)}
  </details>`;

export function overview(snapshot) {
  const { status, problems, causes } = snapshot;
  const [mood, text] = verdict(snapshot);
  const night = causes.some(({ kind }) => kind.startsWith("maintenance")) ? "" : progress(status);
  return html`
    <section class="verdict ${mood}" aria-label="Verdict">
      <p id="verdict" aria-live="polite">${text}</p>
      ${status.coordinator ? figures(snapshot) : nothing}
      ${night ? html`<p id="night"><a href="#operations">Maintenance</a> ${night}</p>` : nothing}
      ${
        problems
          ? html`<ul id="problems">
        ${causes.map((cause) => line(cause, snapshot))} ${problems > causes.length ? html`<li>And ${problems - causes.length} more.</li>` : nothing}
      </ul>`
          : nothing
      }
      ${status.advice.length ? adviceList(snapshot) : nothing}
    </section>`;
}
