// The small parts that all views share.
import { html, nothing } from "./lit-html.js";
import { withoutCommandLine } from "./command-line.js";

const MOODS = {
  good: ["Healthy", "Up", "Running", "Completed", "Done"],
  bad: ["NoCoordinator", "Down", "Failed", "Critical", "Fatal", "Error", "DecisionNeeded"],
  busy: ["Migrating", "Starting", "Stopping", "Joining", "InProgress", "PlannedFailover"],
  idle: ["Off", "Saved", "Waiting", "Cancelled", "Info"],
};

/** The glossary's terms for the API's values of `care`. */
export const PROTECTION_LEVELS = { Protected: "highly available", Moved: "migration only", Watched: "monitor only" };

export const mood = (word) => Object.keys(MOODS).find((name) => MOODS[name].includes(word)) ?? "warn";

/** Turns "NoAutoStart" into "no auto start". */
export const words = (word = "") => word.replace(/([a-z])([A-Z])/g, "$1 $2").toLowerCase();

export const sentence = (text) => text.charAt(0).toUpperCase() + text.slice(1);

/** Rewords a message from the cluster: its UTC times are in the browser's time zone, and it has no command-line options. */
export const plain = (text = "") =>
  withoutCommandLine(text).replace(/\b\d{4}-\d\d-\d\dT\d\d:\d\d:[\d.]+Z/g, (at) =>
    Number.isNaN(Date.parse(at)) ? at : localTime(new Date(at)),
  );

export const total = (counts) => Object.values(counts).reduce((sum, count) => sum + count, 0);

export const counted = (count, noun) => `${count.toLocaleString("en")} ${noun}${count === 1 ? "" : "s"}`;

export const badge = (word, kind = mood(word)) => html`<span class="badge ${kind}">${words(word)}</span>`;

export function size(bytes) {
  const unit = bytes >= 2 ** 40 ? 40 : bytes >= 2 ** 30 ? 30 : 20;
  return `${Number((bytes / 2 ** unit).toFixed(1))} ${{ 20: "MiB", 30: "GiB", 40: "TiB" }[unit]}`;
}

export function duration(seconds) {
  if (seconds === undefined) return "";
  if (seconds < 1) return `${Math.round(seconds * 1000)} ms`;
  if (seconds < 120) return `${seconds.toFixed(1)} s`;
  if (seconds < 7200) return `${Math.round(seconds / 60)} min`;
  return seconds < 172800 ? `${(seconds / 3600).toFixed(1)} h` : `${(seconds / 86400).toFixed(1)} days`;
}

/** The order in which people look for names: web2 before web10, and Ärzte beside Archiv. */
export const byName = new Intl.Collator(undefined, { numeric: true }).compare;

/** Names the first of `count` things. */
export function some(names, count = names.length, most = 3) {
  const named = names.slice(0, most);
  return named.join(", ") + (count > named.length ? ` and ${(count - named.length).toLocaleString("en")} more` : "");
}

const WAITS = { decision_needed: "DecisionNeeded", host_out_of_service: "WaitingForHost", planned_failover: "PlannedFailover" };

/** A VM that is off although it should run is waiting for something. Only some waits end by themselves. */
export function stateOf({ state, desired, cause }) {
  const isWaiting = state === "Off" && desired === "Running";
  return isWaiting || cause === "decision_needed" ? (WAITS[cause] ?? "StartPending") : state;
}

/** Returns a VM's message. For a host that is down, the page has buttons in place of the message's commands. */
export function noteOf({ state, cause, message }) {
  if (cause === "decision_needed") return "start its host, or fail over to its replica";
  return state === "Unmonitored" && cause === "host_down" ? "its host is down, but it may still run there" : plain(message);
}

/** Whether a node in this state takes no part in its Windows cluster. A paused node does. */
export const isOut = (state) => ["down", "joining", "unknown"].includes(state);

/** Returns the roles of all Windows clusters. The state of one that `isStranded` on a node that is out may be outdated. */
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

/** A future time is shown in full, so that a wrong day or time zone is noticed. */
const localTime = (date) => (date > new Date() ? PLANNED : CLOCK).format(date);

export const time = (at) => (at ? html`<time datetime=${at} title=${at}>${CLOCK.format(new Date(at))}</time>` : nothing);

const CALENDAR = new Intl.DateTimeFormat(undefined, { dateStyle: "medium", timeStyle: "short", hourCycle: "h23" });

/** For a time that may be in another year. */
export const dateAndTime = (at) => html`<time datetime=${at} title=${at}>${CALENDAR.format(new Date(at))}</time>`;

export function address({ view, ...query }) {
  const given = new URLSearchParams(Object.entries(query).filter(([, value]) => value));
  return "#" + view + (given.size ? "?" + given : "");
}

export const vmLink = (name) => html`<a href=${address({ view: "vm", name })}>${name}</a>`;

export const hostLink = (name) => (name ? html`<a href=${address({ view: "host", name })}>${name}</a>` : nothing);

/** Draws the entries of an object that have a value. */
export const facts = (entries) =>
  html`<dl class="card">${Object.entries(entries).map(([name, value]) => (value || value === 0 ? html`<dt>${name}</dt><dd>${value}</dd>` : nothing))}</dl>`;

export const select = (label, options, chosen, go) => html`
  <select aria-label=${label} @change=${(event) => location.replace(address(go(event.target.value)))}>
    ${options.map(([value, text]) => html`<option value=${value} ?selected=${value === String(chosen)}>${text}</option>`)}
  </select>`;

/** Draws a table. Each row is a list of cells. On a narrow screen, each row becomes a list with the heads as its labels. */
export const table = (label, heads, rows) => html`
  <div class="table" role="region" aria-label=${label} tabindex="0">
    <table>
      <thead><tr>${heads.map((head) => html`<th scope="col" aria-sort=${head.order ?? nothing}>${head.title ?? head}</th>`)}</tr></thead>
      <tbody>${rows.map((cells) => html`<tr>${cells.map((cell, at) => html`<td data-label=${heads[at].label ?? heads[at]}>${cell}</td>`)}</tr>`)}</tbody>
    </table>
  </div>`;

/** Draws a section with a heading, and the buttons that belong to all of it. */
export const section = (id, heading, buttons, content) => html`
  <section class="card" aria-labelledby=${id}>
    <div class="title"><h2 id=${id}>${heading}</h2> <div class="buttons">${buttons}</div></div>
    ${content}
  </section>`;

/** Sets the command at the end of an advice apart. */
export function withCommand(text) {
  const [, before, command, after] = plain(text).match(/^(.*): (drover [^;,]*)(.*)$/s) ?? [];
  return command ? html`${before}: <code>${command}</code>${after}` : plain(text);
}

/** Draws commands that have to be run elsewhere. One click selects them all. */
export const block = (commands) => html`<pre class="script">${commands}</pre>`;

/** A remedy that is only a command shows something, which the page does too. */
export const advice = (remedy) => (remedy.startsWith("drover ") ? "" : remedy);

/** Names a command's option, and the word after it if that is one of its choices, as a dialog's fields do. */
function asField(fields, option, value) {
  const dashed = (name) => words(name).replaceAll(" ", "-");
  const field = fields.find(({ name }) => dashed(name) === option);
  if (!field) return undefined;
  const choice = field.choices?.find(([name]) => name && dashed(name) === value.trim());
  return choice ? `“${field.label}” set to “${choice[1]}”` : `the option “${field.label}”${value}`;
}

/** Words an advice for a dialog. */
export const inTermsOf = (fields, remedy) => withCommand(withoutCommandLine(remedy, (option, value) => asField(fields, option, value)));

export const refusal = (problem) => html`
  <div class="refusal">
    <p><strong>${sentence(plain(problem.what))}:</strong> ${plain(problem.why)}</p>
    ${problem.remedies.filter(advice).map((remedy) => html`<p>${withCommand("To do: " + remedy)}</p>`)}
  </div>`;

/** Draws the result of a query once it is there. */
export const whenLoaded = ({ answer, problem }, draw) =>
  answer ? draw(answer) : problem ? refusal(problem) : html`<p class="muted">Loading…</p>`;

const TYPING_MILLIS = 200;
let typing;

/** Waits for a pause in the typing, because each address opens a stream of its own. */
function goAfterTyping(place) {
  const from = location.hash;
  clearTimeout(typing);
  typing = setTimeout(() => location.hash === from && location.replace(address(place)), TYPING_MILLIS);
}

export const filter = (label, place) => html`
  <input type="search" aria-label=${label} placeholder=${label} .defaultValue=${place.filter ?? ""}
    @input=${(event) => goAfterTyping({ ...place, filter: event.target.value, page: 0 })}>`;

export const pager = ({ page, pages }, place) =>
  pages > 1
    ? html`
  <nav class="pager" aria-label="Pages">
    ${page > 0 ? html`<a href=${address({ ...place, page: page - 1 })}>Previous</a>` : nothing}
    <span>Page ${page + 1} of ${pages}</span>
    ${page + 1 < pages ? html`<a href=${address({ ...place, page: page + 1 })}>Next</a>` : nothing}
  </nav>`
    : nothing;
