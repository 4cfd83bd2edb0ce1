// The failovers of the last day: the latest above everything else, and each among the operations.
import { html, nothing } from "./lit-html.js";
import { address, badge, counted, time } from "./format.js";
import { redraw } from "./live.js";

const SEEN = "drover.seenFailover";

/** A host's VMs that are not protected are no part of its failover. */
const outcome = ({ vms, down }) =>
  down
    ? `${down} of ${counted(vms, "VM")} ${down === 1 ? "is" : "are"} still down`
    : `${counted(vms, "VM")} ${vms === 1 ? "is" : "are"} running again`;

export const story = ({ at }) => html`<a href=${address({ view: "incident", at })}>View incident</a>`;

function dismiss({ at }) {
  localStorage.setItem(SEEN, at);
  redraw();
}

/** Returns the unfinished failover from a cause's host, if there is one. The cause then tells it, and the banner does not. */
export const openFailover = ({ failovers }, { kind, subject }) =>
  kind === "node_down" ? failovers.find(({ node, down }) => down && node === subject) : undefined;

export function banner(snapshot) {
  const [last] = snapshot.failovers;
  const isTold = snapshot.causes.some((cause) => openFailover(snapshot, cause) === last);
  if (!last || isTold || localStorage.getItem(SEEN) === last.at) return nothing;
  return html`
    <section class="verdict failover ${last.down ? "bad" : "warn"}" aria-label="Failover">
      <p><strong>Failover:</strong> ${last.node} failed on ${time(last.at)}, and ${outcome(last)}.</p>
      <div class="buttons">${story(last)} <button @click=${() => dismiss(last)}>Dismiss</button></div>
    </section>`;
}

export const failoverSummary = (failover) => html`
  <div class="operation">
    <div class="title"><h3>Failover from ${failover.node}</h3> ${failover.down ? badge("Running", "busy") : badge("Completed")}</div>
    <p class="muted">${failover.vms - failover.down} of ${failover.vms} restarted · ${time(failover.at)} · ${story(failover)}</p>
  </div>`;
