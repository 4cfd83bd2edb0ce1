// The small parts that all views share.
import { html, nothing } from "./lit-html.js";

/** @import * as api from "./api.js" */
/** @import {Counts} from "./live.js" */
/** @typedef {{view: string} & Record<string, string | number | undefined>} Destination a place, without its empty parameters */
/** @typedef {string | {label: string, title: unknown, order?: string}} Head */
/** @typedef {ReturnType<typeof windowsRoles>[number]} Role */

/** @type {Record<string, string[]>} */
const MOODS = {
  good: ["Healthy", "Up", "Running", "Completed", "Done"],
  bad: ["NoCoordinator", "Down", "Failed", "Critical", "Fatal", "Error", "DecisionNeeded"],
  busy: ["Migrating", "Starting", "Stopping", "Joining", "InProgress", "PlannedFailover"],
  idle: ["Off", "Saved", "Waiting", "Cancelled", "Info"],
};

/**
 * The glossary's terms for the API's values of `care`.
 * @type {Record<string, string>}
 */
export const PROTECTION_LEVELS = { Protected: "highly available", Moved: "migration only", Watched: "monitor only" };

/** @param {string} word */
export const mood = (word) => Object.keys(MOODS).find((name) => MOODS[name].includes(word)) ?? "warn";

/** Turns "NoAutoStart" into "no auto start". */
export const words = (word = "") => word.replace(/([a-z])([A-Z])/g, "$1 $2").toLowerCase();

/** @param {string} text */
export const sentence = (text) => text.charAt(0).toUpperCase() + text.slice(1);

/** Shows the UTC times in a message from the cluster in the browser's time zone. */
export const plain = (text = "") =>
  text.replace(/\b\d{4}-\d\d-\d\dT\d\d:\d\d:[\d.]+Z/g, (at) => (Number.isNaN(Date.parse(at)) ? at : localTime(new Date(at))));

/** @param {Counts} counts */
export const total = (counts) => Object.values(counts).reduce((sum, count) => sum + count, 0);

/** @type {(count: number, noun: string) => string} */
export const counted = (count, noun) => `${count.toLocaleString("en")} ${noun}${count === 1 ? "" : "s"}`;

/** @type {(word: string, kind?: string) => unknown} */
export const badge = (word, kind = mood(word)) => html`<span class="badge ${kind}">${words(word)}</span>`;

/** @param {number} bytes */
export function size(bytes) {
  const unit = bytes >= 2 ** 40 ? 40 : bytes >= 2 ** 30 ? 30 : 20;
  return `${Number((bytes / 2 ** unit).toFixed(1))} ${{ 20: "MiB", 30: "GiB", 40: "TiB" }[unit]}`;
}

/** @param {number | undefined} seconds */
export function duration(seconds) {
  if (seconds === undefined) return "";
  if (seconds < 1) return `${Math.round(seconds * 1000)} ms`;
  if (seconds < 120) return `${seconds.toFixed(1)} s`;
  if (seconds < 1200)
    return `${Math.floor(Math.round(seconds) / 60)} min${Math.round(seconds) % 60 ? ` ${Math.round(seconds) % 60} s` : ""}`;
  if (seconds < 7200) return `${Math.round(seconds / 60)} min`;
  return seconds < 172800 ? `${(seconds / 3600).toFixed(1)} h` : `${(seconds / 86400).toFixed(1)} days`;
}

/** The order in which people look for names: web2 before web10, and Ärzte beside Archiv. */
export const byName = new Intl.Collator(undefined, { numeric: true }).compare;

/**
 * Names the first of `count` things.
 * @type {(names: string[], count?: number, most?: number) => string}
 */
export function some(names, count = names.length, most = 3) {
  const named = names.slice(0, most);
  return named.join(", ") + (count > named.length ? ` and ${(count - named.length).toLocaleString("en")} more` : "");
}

/** @type {Record<string, string>} */
const WAITS = { decision_needed: "DecisionNeeded", host_out_of_service: "WaitingForHost", planned_failover: "PlannedFailover" };

/**
 * A VM that is off although it should run is waiting for something. Only some waits end by themselves. A role that is
 * off waits for no start by Drover.
 * @param {api.VmStatus} vm
 */
export function stateOf({ state, desired, cause, windowsRole }) {
  const isWaiting = state === "Off" && desired === "Running" && !windowsRole;
  return isWaiting || cause === "decision_needed" ? (WAITS[cause] ?? "StartPending") : state;
}

/**
 * Whether a node in this state takes no part in its Windows cluster. A paused node does.
 * @param {string} state
 */
export const isOut = (state) => ["down", "joining", "isolated", "quarantined", "unknown"].includes(state);

/**
 * Returns the roles of all Windows clusters. The state of one that `isStranded` on a node that is out may be outdated.
 * @param {{windowsClusters: api.WindowsCluster[]}} status
 */
export const windowsRoles = ({ windowsClusters }) =>
  windowsClusters.flatMap(({ nodes, roles }) => {
    const out = nodes.filter(({ state }) => isOut(state)).map(({ name }) => name.toLowerCase());
    return roles.map((role) => ({ ...role, isStranded: out.includes(role.owner.toLowerCase()) }));
  });

const CLOCK = new Intl.DateTimeFormat(undefined, {
  month: "short",
  day: "numeric",
  hour: "2-digit",
  minute: "2-digit",
  second: "2-digit",
  hourCycle: "h23",
});

const PLANNED = new Intl.DateTimeFormat(undefined, {
  weekday: "short",
  year: "numeric",
  month: "short",
  day: "numeric",
  hour: "2-digit",
  minute: "2-digit",
  hourCycle: "h23",
  timeZoneName: "short",
});

/**
 * A future time is shown in full, so that a wrong day or time zone is noticed.
 * @param {Date} date
 */
const localTime = (date) => (date > new Date() ? PLANNED : CLOCK).format(date);

/** @param {string | undefined} at */
export const time = (at) => (at ? html`<time datetime=${at} title=${at}>${CLOCK.format(new Date(at))}</time>` : nothing);

const CALENDAR = new Intl.DateTimeFormat(undefined, { dateStyle: "medium", timeStyle: "short", hourCycle: "h23" });

/**
 * For a time that may be in another year.
 * @param {string} at
 */
export const dateAndTime = (at) => html`<time datetime=${at} title=${at}>${CALENDAR.format(new Date(at))}</time>`;

/** @param {Destination} destination */
export function address({ view, ...query }) {
  const given = new URLSearchParams(Object.entries(query).flatMap(([name, value]) => (value ? [[name, String(value)]] : [])));
  return "#" + view + (given.size ? "?" + given : "");
}

/** @param {string} name */
export const vmLink = (name) => html`<a href=${address({ view: "vm", name })}>${name}</a>`;

/** @param {string | undefined} name */
export const hostLink = (name) => (name ? html`<a href=${address({ view: "host", name })}>${name}</a>` : nothing);

/**
 * Draws the entries of an object that have a value.
 * @param {Record<string, unknown>} entries
 */
export const facts = (entries) =>
  html`<dl class="card">${Object.entries(entries).map(([name, value]) => (value || value === 0 ? html`<dt>${name}</dt><dd>${value}</dd>` : nothing))}</dl>`;

/** @type {(label: string, options: string[][], chosen: string | number, go: (value: string) => Destination) => unknown} */
export const select = (label, options, chosen, go) => html`
  <select aria-label=${label} @change=${(/** @type {{target: HTMLSelectElement}} */ { target }) => location.replace(address(go(target.value)))}>
    ${options.map(([value, text]) => html`<option value=${value} ?selected=${value === String(chosen)}>${text}</option>`)}
  </select>`;

/**
 * Draws a table. Each row is a list of cells. On a narrow screen, each row becomes a list with the heads as its labels.
 * @type {(label: string, heads: Head[], rows: unknown[][]) => unknown}
 */
export function table(label, heads, rows) {
  const columns = heads.map((head) => (typeof head === "string" ? { label: head, title: head } : head));
  return html`
  <div class="table" role="region" aria-label=${label} tabindex="0">
    <table>
      <thead><tr>${columns.map(({ order, title }) => html`<th scope="col" aria-sort=${order ?? nothing}>${title}</th>`)}</tr></thead>
      <tbody>${rows.map((cells) => html`<tr>${cells.map((cell, at) => html`<td data-label=${columns[at].label}>${cell}</td>`)}</tr>`)}</tbody>
    </table>
  </div>`;
}

/**
 * Draws a section with a heading, and the buttons that belong to all of it.
 * @type {(id: string, heading: string, buttons: unknown, content: unknown) => unknown}
 */
export const section = (id, heading, buttons, content) => html`
  <section class="card" aria-labelledby=${id}>
    <div class="title"><h2 id=${id}>${heading}</h2> <div class="buttons">${buttons}</div></div>
    ${content}
  </section>`;

/**
 * Draws commands that have to be run elsewhere. One click selects them all.
 * @param {string} commands
 */
export const block = (commands) => html`<pre class="script">${commands}</pre>`;

/** @type {(text: string, place: Destination) => unknown} */
export const link = (text, place) => html`<a class="button" href=${address(place)}>${text}</a>`;

const TYPING_MILLIS = 200;
/** @type {number | undefined} */
let typing;

/**
 * Waits for a pause in the typing, because each address opens a stream of its own.
 * @param {Destination} place
 */
function goAfterTyping(place) {
  const from = location.hash;
  clearTimeout(typing);
  typing = setTimeout(() => location.hash === from && location.replace(address(place)), TYPING_MILLIS);
}

/** @type {(label: string, place: Destination) => unknown} */
export const filter = (label, place) => html`
  <input type="search" aria-label=${label} placeholder=${label} .defaultValue=${place.filter ?? ""}
    @input=${(/** @type {{target: HTMLInputElement}} */ { target }) => goAfterTyping({ ...place, filter: target.value, page: 0 })}>`;

/** @type {(position: {page: number, pages: number}, place: Destination) => unknown} */
export const pager = ({ page, pages }, place) =>
  pages > 1
    ? html`
  <nav class="pager" aria-label="Pages">
    ${page > 0 ? html`<a href=${address({ ...place, page: page - 1 })}>Previous</a>` : nothing}
    <span>Page ${page + 1} of ${pages}</span>
    ${page + 1 < pages ? html`<a href=${address({ ...place, page: page + 1 })}>Next</a>` : nothing}
  </nav>`
    : nothing;
