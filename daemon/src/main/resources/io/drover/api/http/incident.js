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

/** @param {api.Outage} outage */
const ending = ({ ending, endedBy, target }) =>
  ending === "stopped" || ending === "removed" ? html`<span class="muted">${ending}${endedBy ? ` by ${endedBy}` : ""}</span>` : target;

/** @param {api.Outage[]} outages */
const outageTable = (outages) =>
  table(
    "Outages",
    ["VM", "Stopped", "Host", "Downtime", "Recovered on"],
    [...outages]
      .sort((one, other) => byName(one.vm, other.vm))
      .slice(0, OUTAGES_MAX)
      .map((outage) => [
        vmLink(outage.vm),
        time(outage.since),
        outage.source,
        outage.length ? duration(outage.length) : "still down",
        ending(outage),
      ]),
  );

/** @type {(incident: api.Incident, silentNodes: string[], others: unknown) => unknown} */
const story = ({ summary, firstSign, proofs, outages, events, windowsFailovers, otherVms }, silentNodes, others) => html`
  <div class="side">
    <section class="card" aria-labelledby="summary">
      <h3 id="summary">${sentence(summary)}</h3>
      <dl>
        ${windowsFailovers.map((text) => html`<dt>Windows</dt><dd>${plain(text)}</dd>`)}
        ${firstSign ? fact("First symptom", firstSign) : nothing} ${windowsFailovers.length ? nothing : proofs.map((proof) => fact("Fencing", proof))}
        ${outages.slice(0, OUTAGES_MAX).map(({ replicaFailover }) => (replicaFailover ? fact("Recovery", replicaFailover) : nothing))}
        ${otherVms.length ? html`<dt>Not clustered</dt><dd>${otherVms.join(", ")}</dd>` : nothing}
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
      past.map(({ id, at, summary }) => [html`<a href=${address({ view: "incident", name: id })}>${time(at)}</a>`, plain(summary)]),
    ),
  );

/** @type {(snapshot: Snapshot, place: Place) => unknown} */
export function incident(snapshot, { name, at: near }) {
  const all = load("GetIncident");
  const past = all.answer?.past ?? [];
  const at = past.find(({ id }) => id === name)?.at ?? (Date.parse(near) ? near : "");
  return html`
    <div class="title"><h2>${at ? html`Incident on ${time(at)}` : name ? `Incident ${name}` : "Latest incident"}</h2></div>
    ${whenLoaded(name || at ? load("GetIncident", name ? { id: name } : around(at), { slot: "one" }) : all, (answer) =>
      answer.incident
        ? story(answer.incident, answer.silentNodes, past.length > 1 ? list(past) : nothing)
        : html`<p class="card muted">The event history contains no incident.</p>`,
    )}`;
}
