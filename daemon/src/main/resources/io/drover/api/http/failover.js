// The failovers of the last day: the latest above everything else, and each among the operations.
import { html, nothing } from "./lit-html.js";
import { address, badge, counted, time } from "./format.js";
import { redraw } from "./live.js";

const SEEN = "drover.seenFailover";

const outcome = ({ vms, down }) =>
  down
    ? `${down} of its ${counted(vms, "VM")} ${down === 1 ? "is" : "are"} not back yet`
    : `its ${counted(vms, "VM")} ${vms === 1 ? "is" : "are"} back`;

const story = ({ at }) => html`<a href=${address({ view: "incident", at })}>What happened</a>`;

function dismiss({ at }) {
  localStorage.setItem(SEEN, at);
  redraw();
}

export function banner({ failovers: [last] }) {
  if (!last || localStorage.getItem(SEEN) === last.at) return nothing;
  return html`
    <section class="verdict failover ${last.down ? "bad" : "warn"}" aria-label="Failover">
      <p><strong>Failover:</strong> ${last.node} was lost on ${time(last.at)}, and ${outcome(last)}.</p>
      <div class="buttons">${story(last)} <button @click=${() => dismiss(last)}>Dismiss</button></div>
    </section>`;
}

export const failoverSummary = (failover) => html`
  <div class="operation">
    <div class="title"><h3>Failover from ${failover.node}</h3> ${failover.down ? badge("Running", "busy") : badge("Completed")}</div>
    <p class="muted">${failover.vms - failover.down} of ${failover.vms} back · ${time(failover.at)} · ${story(failover)}</p>
  </div>`;
