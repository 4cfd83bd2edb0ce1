// The list of incidents, and the details of one: its first symptom, the fencing, each VM's outage, and the events.
import { html, nothing } from "./lit-html.js";
import { address, byName, duration, plain, section, sentence, table, time, vmLink } from "./format.js";
import { whenLoaded } from "./remedy.js";
import { load } from "./live.js";
import { eventTable } from "./timeline.js";

/** @import * as api from "./api.js" */
/** @import {Place, Snapshot} from "./live.js" */

const OUTAGES_MAX = 200;
const MINUTE_MILLIS = 60_000;

/** @type {(label: string, event: api.Event) => unknown} */
const fact = (label, event) => html`<dt>${label}</dt><dd>${time(event.at)} ${event.subject}: ${plain(event.text)}</dd>`;

/** @param {api.Outage[]} outages */
const outageTable = (outages) =>
  table(
    "Outages",
    ["VM", "Stopped", "Host", "Downtime", "Recovered on"],
    [...outages]
      .sort((one, other) => byName(one.vm, other.vm))
      .slice(0, OUTAGES_MAX)
      .map(({ vm, since, source, length, target }) => [vmLink(vm), time(since), source, length ? duration(length) : "still down", target]),
  );

/** @type {(incident: api.Incident, silentNodes: string[], others: unknown) => unknown} */
const story = ({ summary, firstSign, proofs, outages, events, windowsFailovers }, silentNodes, others) => html`
  <div class="side">
    <section class="card" aria-labelledby="summary">
      <h3 id="summary">${sentence(summary)}</h3>
      <dl>
        ${windowsFailovers.map((text) => html`<dt>Windows</dt><dd>${plain(text)}</dd>`)}
        ${firstSign ? fact("First symptom", firstSign) : nothing} ${windowsFailovers.length ? nothing : proofs.map((proof) => fact("Fencing", proof))}
        ${outages.slice(0, OUTAGES_MAX).map(({ replicaFailover }) => (replicaFailover ? fact("Recovery", replicaFailover) : nothing))}
        ${silentNodes.length ? html`<dt>No response from</dt><dd>${silentNodes.join(", ")}. Events that were not yet copied to other hosts are missing.</dd>` : nothing}
      </dl>
      ${outages.length ? outageTable(outages) : nothing}
    </section>
    ${others}
    <div class="card">${eventTable(events)}</div>
  </div>`;

/** @param {string} at */
const around = (at) => ({ since: new Date(Date.parse(at) - MINUTE_MILLIS), until: new Date(Date.parse(at) + MINUTE_MILLIS) });

/** @param {api.PastIncident[]} past */
const list = (past) =>
  section(
    "past",
    "All incidents",
    nothing,
    table(
      "List of incidents",
      ["Time", "Summary"],
      past.map(({ at, summary }) => [html`<a href=${address({ view: "incident", at })}>${time(at)}</a>`, plain(summary)]),
    ),
  );

/** @type {(snapshot: Snapshot, place: Place) => unknown} */
export function incident(snapshot, { at }) {
  const all = load("GetIncident");
  const past = all.answer?.past ?? [];
  return html`
    <div class="title"><h2>${Date.parse(at) ? html`Incident on ${time(at)}` : "Latest incident"}</h2></div>
    ${whenLoaded(Date.parse(at) ? load("GetIncident", around(at), { slot: "one" }) : all, (answer) =>
      answer.incident
        ? story(answer.incident, answer.silentNodes, past.length > 1 ? list(past) : nothing)
        : html`<p class="card muted">The event history contains no incident.</p>`,
    )}`;
}
