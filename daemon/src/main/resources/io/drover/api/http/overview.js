// The cluster's verdict in one sentence, and its problems with what to do about them.
import { html, nothing } from "./lit-html.js";
import { address, counted, mood, sentence, total } from "./format.js";
import * as actions from "./actions.js";

/** The first pattern that matches a problem gives its advice. */
const ADVICE = [
  [/^node (\S+) is down/, () => "Start the host and its agent; it rejoins by itself."],
  [
    /^node (\S+) is isolated/,
    (node) => html`Check its network and its agent. If you know that it is off: <code>drover node confirm-dead ${node}</code>`,
  ],
  [/^node (\S+) is quarantined/, (node) => html`Find out why it was lost so often, then ${actions.clearQuarantine(node)}`],
  [/^node (\S+) is .*clear-faults/, (node) => html`When it is repaired: ${actions.clearFaults(node)}`],
  [/^node (\S+) is .*drain failed/, () => html`See <a href="#operations">what could not move</a>, then drain it again.`],
  [/^node (\S+) /, (node) => html`See <a href=${address({ view: "timeline", node })}>what happened on ${node}</a>.`],
  [/^VM (.+?) is \w+: /, (name) => html`See <a href=${address({ view: "vm", name })}>what it waits for</a>.`],
  [/^VM (.+?) could not fail over/, () => html`See <a href="#vms">where each VM would go</a>.`],
  [/^the cluster is disarmed/, () => html`When the work is done: ${actions.arm()}`],
  [/^rule /, () => html`Make room, or change <a href="#settings">the rule</a>.`],
  [
    /^(there is no (quorum|coordinator)|the coordination service)/,
    () => html`Bring the missing hosts back. The last resort is <code>drover quorum force</code>.`,
  ],
  [/ voters answer/, () => "Bring the missing voter back before you take another host down."],
];

function advice(problem) {
  for (const [pattern, text] of ADVICE) {
    const found = pattern.exec(problem);
    if (found) return html`<span class="advice">${text(found[1])}</span>`;
  }
  return nothing;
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
        ${status.problems.map((problem) => html`<li><span>${sentence(problem)}</span> ${advice(problem)}</li>`)}
        ${problems > status.problems.length ? html`<li>And ${problems - status.problems.length} more.</li>` : nothing}
      </ul>`
          : nothing
      }
    </section>`;
}
