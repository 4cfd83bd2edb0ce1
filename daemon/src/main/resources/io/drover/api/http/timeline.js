// The events of a period: when they were, the newest of them, and all of them as a file.
import { html, nothing, svg } from "./lit-html.js";
import { address, badge, counted, filter, mood, pager, plain, select, table, time, vmLink } from "./format.js";
import { refusal, whenLoaded } from "./remedy.js";
import { call, load, redraw } from "./live.js";
import { csv, save, today } from "./save.js";

/** @import * as api from "./api.js" */
/** @import {Place, Snapshot} from "./live.js" */

const DAY_MILLIS = 24 * 60 * 60 * 1000;
const PERIODS = { 1: "Last 24 hours", 7: "Last 7 days", 30: "Last 30 days", 365: "Last 365 days" };
const LEVELS = { Info: "All events", Warning: "Warnings and errors", Error: "Errors" };
const BARS = 48;
const LOADED_MAX = 2000;
const ROWS = 100;
const SEVERITIES = Object.keys(LEVELS);

/** @type {unknown} */
let exportNews = nothing;

/**
 * Both hosts of a move tell how it has ended.
 * @type {(event: api.Event, before?: api.Event) => boolean}
 */
const isEcho = (event, before) =>
  event.subject === before?.subject && event.text === before.text && Date.parse(event.at) - Date.parse(before.at) < 1000;

/**
 * Lists events, newest first.
 * @param {api.Event[]} events
 */
export const eventTable = (events) =>
  events.length === 0
    ? html`<p class="muted">No events.</p>`
    : table(
        "List of events",
        ["Time", "Level", "Subject", "Event"],
        events
          .filter((event, at) => !isEcho(event, events[at - 1]))
          .toReversed()
          .map((event) => [
            time(event.at),
            badge(event.severity),
            ["vm", "migration"].includes(event.topic) ? vmLink(event.subject) : event.subject,
            plain(event.text) + (event.actor && ` (by ${event.actor})`),
          ]),
      );

/**
 * A bar has the colour of its worst event.
 * @type {(events: api.Event[], from: number, days: number) => unknown}
 */
function chart(events, from, days) {
  const bars = Array.from({ length: BARS }, () => ({ count: 0, worst: 0 }));
  for (const event of events) {
    const bar = bars[Math.min(BARS - 1, Math.max(0, Math.floor(((Date.parse(event.at) - from) / (days * DAY_MILLIS)) * BARS)))];
    bar.count++;
    bar.worst = Math.max(bar.worst, SEVERITIES.indexOf(event.severity));
  }
  const most = Math.max(1, ...bars.map((bar) => bar.count));
  return html`
    <svg class="chart" viewBox="0 0 ${BARS} 10" preserveAspectRatio="none" role="img" aria-label="Events over time">
      ${bars.map(({ count, worst }, index) => {
        const height = count ? 1 + (9 * count) / most : 0.2;
        return svg`<rect class=${mood(SEVERITIES[worst])} x=${index + 0.1} y=${10 - height} width="0.8" height=${height}>
          <title>${counted(count, "event")}</title></rect>`;
      })}
    </svg>
    <p class="axis muted"><span>${days === 1 ? "24 hours" : days + " days"} ago</span><span>now</span></p>`;
}

/**
 * Saves all events of a query. An answer has only the newest, so it asks again for those before them.
 * @type {(cluster: string, query: object) => Promise<void>}
 */
async function exportAll(cluster, query) {
  /** @type {Map<string, api.Event>} */
  const found = new Map();
  /** @type {Date | undefined} */
  let until;
  for (let before = -1; found.size > before;) {
    before = found.size;
    const { answer, problem } = await call("ListEvents", { ...query, until });
    exportNews = answer ? html`<p role="status">Exporting: ${counted(found.size, "event")}</p>` : refusal(problem);
    redraw();
    if (problem) return;
    answer.events.toReversed().forEach((event) => found.set(`${event.origin} ${event.sequence} ${event.at}`, event));
    if (answer.events.length < LOADED_MAX) break;
    until = new Date(Date.parse(answer.events[0].at) + 1);
  }
  const rows = [...found.values()]
    .reverse()
    .map(({ at, severity, origin, topic, subject, text, actor }) => [at, severity, origin, topic, subject, text, actor]);
  save(`${cluster}-events-${today()}.csv`, "text/csv", csv([["Time", "Level", "Host", "Topic", "Subject", "Event", "By"], ...rows]));
  exportNews = nothing;
  redraw();
}

/** @type {(events: api.Event[], place: Place) => unknown} */
function list(events, place) {
  const pages = Math.ceil(events.length / ROWS);
  const page = Math.max(0, Math.min(Number(place.page) || 0, pages - 1));
  const hasOlder = events.length === LOADED_MAX && page === pages - 1;
  return html`
    <div class="card">${eventTable(events.slice(-(page + 1) * ROWS, events.length - page * ROWS))}</div>
    ${pager({ page, pages }, place)}
    ${hasOlder ? html`<p class="pager"><a href=${address({ ...place, page: 0, before: events[0].at })}>Older events</a></p>` : nothing}`;
}

/** @type {(snapshot: Snapshot, place: Place) => unknown} */
export function timeline({ status }, place) {
  const days = Object.hasOwn(PERIODS, place.days) ? Number(place.days) : 1;
  const from = Date.parse(status.at ?? new Date().toISOString()) - days * DAY_MILLIS;
  const least = place.severity ?? "Info";
  const query = { node: place.node ?? "", leastSeverity: least, words: place.filter ?? "", limit: LOADED_MAX, since: new Date(from) };
  const anew = { ...place, page: 0, before: "" };
  return html`
    <div class="title">
      <h2>History${place.node ? " of " + place.node : ""}</h2>
      <div class="buttons">
        ${filter("Search events", anew)}
        ${select("Period", Object.entries(PERIODS), days, (days) => ({ ...anew, days }))}
        ${select("Minimum level", Object.entries(LEVELS), least, (severity) => ({ ...anew, severity }))}
        <button @click=${() => exportAll(status.cluster, query)}>Export as CSV</button>
      </div>
    </div>
    ${exportNews}
    ${whenLoaded(
      // A longer period makes every host read more of its files.
      load(
        "ListEvents",
        { ...query, until: place.before },
        { key: address({ ...place, page: 0 }), reloadMillis: days > 1 ? 30_000 : undefined },
      ),
      ({ events, silentNodes }) => html`
      <div class="card">
        ${chart(events, from, days)}
        ${events.length === LOADED_MAX ? html`<p>Only the newest ${counted(LOADED_MAX, "event")} are shown. The export contains all events.</p>` : nothing}
        ${silentNodes.length ? html`<p>No response from ${silentNodes.join(", ")}. Events that were not yet copied to other hosts are missing.</p>` : nothing}
      </div>
      ${list(events, place)}`,
    )}`;
}
