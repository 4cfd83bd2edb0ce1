// The failovers of the last day: the latest at the top of the Hosts view, and each among the operations.
import { html, nothing } from "./lit-html.js";
import { address, badge, counted, sentence, time } from "./format.js";
import { redraw } from "./live.js";

/** @import * as api from "./api.js" */
/** @import {Cause, Failover, Snapshot} from "./live.js" */
/** @typedef {{node: string, at: string, down: number, text: string, cause: string}} News */

const SEEN = "drover.seenFailover";

/** @param {Failover} failover */
const outcome = ({ vms, down }) =>
  down
    ? `${down} of ${counted(vms, "VM")} ${down === 1 ? "is" : "are"} still down`
    : `${counted(vms, "VM")} ${vms === 1 ? "is" : "are"} running again`;

/** @param {Failover} failover */
function others({ otherVms, othersDown }) {
  if (othersDown) return `${counted(othersDown, "VM")} without failover ${othersDown === 1 ? "is" : "are"} still down.`;
  return otherVms ? `${counted(otherVms, "VM")} without failover went down too, and came back.` : nothing;
}

/** @param {{at: string}} failover */
export const story = ({ at }) => html`<a href=${address({ view: "incident", at })}>View incident</a>`;

/** @param {{at: string}} failover */
function dismiss({ at }) {
  localStorage.setItem(SEEN, at);
  redraw();
}

/**
 * Returns the unfinished failover from a cause's host, if there is one. The cause then tells it, and the banner does not.
 * @type {(snapshot: Snapshot, cause: Cause) => Failover | undefined}
 */
export const openFailover = ({ failovers }, { kind, subject }) =>
  kind === "node_down" ? failovers.find(({ node, down }) => down && node === subject) : undefined;

/**
 * Returns the latest failover from a node of a Windows cluster. Only the status's news tells of roles, as "HOST@TIME".
 * @type {(status: api.GetStatusResponse) => News | undefined}
 */
function lastInWindows({ news, newsDetails, windowsClusters }) {
  const hosts = windowsClusters.flatMap(({ nodes }) => nodes.map(({ host }) => host));
  return newsDetails
    .map((details, index) => ({ ...details, text: news[index] }))
    .filter(({ kind, nodes }) => kind === "failover" && hosts.includes(nodes[0]))
    .map(({ subject, nodes, vms, text, cause }) => ({ node: nodes[0], at: subject.replace(/.*@/, ""), down: vms.length, text, cause }))
    .sort((one, other) => Date.parse(other.at) - Date.parse(one.at))[0];
}

/**
 * The news of a host covers Drover's own VMs too.
 * @type {(snapshot: Snapshot) => News | Failover | undefined}
 */
function latest({ failovers: [automatic], replicaFailover, status }) {
  const isLater = replicaFailover && (!automatic || Date.parse(replicaFailover.at) >= Date.parse(automatic.at));
  const own = isLater ? replicaFailover : automatic;
  const news = lastInWindows(status);
  return news && (!own || own.node === news.node || Date.parse(own.at) < Date.parse(news.at)) ? news : own;
}

/**
 * The first clause of the news has the numbers, and the others have the names.
 * @param {News} news
 */
function newsText({ at, text, cause }) {
  const [numbers, ...names] = text.split("; ");
  const wait = cause === "windows_failover" ? " By default, Windows waits up to four minutes before it fails roles over." : "";
  return html`<p><strong>Failover:</strong> ${numbers} (${time(at)}).
    <span class="advice">${names.map(sentence).join(". ")}.${wait}</span></p>`;
}

/** @param {Failover} failover */
function recoveryText({ node, at, vms, down, safeUntil, unreplicatedDisks }) {
  const recovered = `${down ? `${vms - down} of ` : ""}${counted(vms, "VM")} of ${node} ${vms === 1 ? "was recovered from its replica" : "were recovered from replicas"}`;
  return html`<p><strong>Replica failover:</strong> ${recovered}, in an outage that began on ${time(at)}.
    ${safeUntil ? html`Writes after ${time(safeUntil)} may be lost.` : "It is unknown how much data is lost."}
    ${unreplicatedDisks.length ? `These disks were not replicated: ${unreplicatedDisks.join(", ")}.` : nothing}</p>`;
}

/** @param {News | Failover} last */
function text(last) {
  if ("text" in last) return newsText(last);
  return last.toReplicas
    ? recoveryText(last)
    : html`<p><strong>Failover:</strong> ${last.node} failed on ${time(last.at)}, and ${outcome(last)}. ${others(last)}</p>`;
}

/** @param {Snapshot} snapshot */
export function banner(snapshot) {
  const last = latest(snapshot);
  const isTold = snapshot.causes.some((cause) => openFailover(snapshot, cause) === last);
  if (!last || isTold || localStorage.getItem(SEEN) === last.at) return nothing;
  return html`
    <section class="verdict failover ${last.down ? "bad" : "warn"}" aria-label="Failover">
      ${text(last)}
      <div class="buttons">${story(last)} <button @click=${() => dismiss(last)}>Dismiss</button></div>
    </section>`;
}

/** @param {Failover} failover */
export const failoverSummary = (failover) => html`
  <div class="operation">
    <div class="title"><h3>Failover from ${failover.node}</h3> ${failover.down ? badge("Running", "busy") : badge("Completed")}</div>
    <p class="muted">${failover.vms - failover.down} of ${failover.vms} restarted · ${time(failover.at)} · ${story(failover)}</p>
  </div>`;
