// The cluster's verdict in one sentence, and its problems with what to do about them.
import { html, nothing } from "./lit-html.js";
import { address, counted, mood, sentence, total, withCommand } from "./format.js";
import * as actions from "./actions.js";

const hostHistory = (node) => html`<a href=${address({ view: "timeline", node })}>History of ${node}</a>`;
const openVm = (name) => html`<a href=${address({ view: "vm", name })}>Open ${name}</a>`;

/** The button or link for a problem: by its remedy, or else by its kind. Each takes the problem's subject. */
const BY_REMEDY = {
  arm: actions.arm,
  restore: actions.arm,
  clear_quarantine: actions.clearQuarantine,
  clear_faults: actions.clearFaults,
};
const BY_KIND = {
  drain_failed: () => html`<a href="#operations">What could not move</a>`,
  node_away: hostHistory,
  node_down: hostHistory,
  node_too_old: hostHistory,
  node_unhealthy: hostHistory,
  vm_down: openVm,
  vm_hung: openVm,
  vm_paused: openVm,
  vm_unmonitored: openVm,
  vm_unsafe: () => html`<a href="#vms">All VMs</a>`,
  rule_broken: () => html`<a href="#placement">The rules</a>`,
  no_spare_room: () => html`<a href="#capacity">Capacity</a>`,
};

function problem(text, toDo, { kind, subject, remedy }) {
  const way = BY_REMEDY[remedy] ?? BY_KIND[kind];
  return html`
    <li>
      <span>${withCommand(sentence(text))} ${toDo ? html`<span class="advice">${withCommand("To do: " + toDo)}</span>` : nothing}</span>
      ${way ? way(subject) : nothing}
    </li>`;
}

function verdict({ status, nodes, vms, problems }) {
  if (status.health === "NoCoordinator") return "Nothing is being decided: the cluster has no coordinator.";
  const running = (vms.Running ?? 0) + (vms.Migrating ?? 0);
  const part = (count, all, noun) => (count === all ? "" : `${count.toLocaleString("en")} of `) + counted(all, noun);
  const figures = `${part(running, total(vms), "VM")} running, ${part(nodes.Up ?? 0, total(nodes), "host")} in service`;
  return problems ? `${counted(problems, "problem")} to look at: ${figures}.` : `All is well: ${figures}.`;
}

export function overview(snapshot) {
  const { status, problems, openNodes } = snapshot;
  return html`
    <section class="verdict ${mood(status.health)}" aria-label="Verdict">
      <p id="verdict" aria-live="polite">${verdict(snapshot)}</p>
      ${
        status.coordinator
          ? html`<p class="muted">${status.coordinator} coordinates.
        ${openNodes ? "The cluster is open: whoever reaches it controls it." : nothing}</p>`
          : nothing
      }
      ${
        problems
          ? html`<ul id="problems">
        ${status.problems.map((text, at) => problem(text, status.toDo[at], status.problemDetails[at]))}
        ${problems > status.problems.length ? html`<li>And ${problems - status.problems.length} more.</li>` : nothing}
      </ul>`
          : nothing
      }
    </section>`;
}
