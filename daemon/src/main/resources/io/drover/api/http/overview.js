// The cluster's verdict in one sentence, and its problems with what to do about them.
import { html, nothing } from "./lit-html.js";
import { address, counted, mood, sentence, total, withCommand } from "./format.js";
import * as actions from "./actions.js";

/** The first pattern that matches a problem gives the way to it on this page. The advice comes from the cluster. */
const WAYS = [
  [/^node (\S+) is quarantined/, actions.clearQuarantine],
  [/^node (\S+) is .*clear-faults/, actions.clearFaults],
  [/^node (\S+) is .*drain failed/, () => html`<a href="#operations">What could not move</a>`],
  [/^node (\S+) /, (node) => html`<a href=${address({ view: "timeline", node })}>History of ${node}</a>`],
  [/^VM (.+?) is \w+: /, (name) => html`<a href=${address({ view: "vm", name })}>Open ${name}</a>`],
  [/^VM (.+?) could not fail over/, () => html`<a href="#vms">All VMs</a>`],
  [/^the cluster is disarmed/, actions.arm],
  [/^rule /, () => html`<a href="#placement">The rules</a>`],
  [/^the spare room/, () => html`<a href="#capacity">Capacity</a>`],
];

function problem(text, toDo) {
  const [pattern, way] = WAYS.find(([each]) => each.test(text)) ?? [];
  return html`
    <li>
      <span>${withCommand(sentence(text))} ${toDo ? html`<span class="advice">${withCommand("To do: " + toDo)}</span>` : nothing}</span>
      ${way ? way(pattern.exec(text)[1]) : nothing}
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
        ${status.problems.map((text, at) => problem(text, status.toDo[at]))}
        ${problems > status.problems.length ? html`<li>And ${problems - status.problems.length} more.</li>` : nothing}
      </ul>`
          : nothing
      }
    </section>`;
}
