// Each VM's uptime percentage by month, and its outages.
import { html, nothing } from "./lit-html.js";
import { address, badge, duration, hostLink, pager, plain, section, select, table, time, vmLink } from "./format.js";
import { refusal, whenLoaded } from "./remedy.js";
import { call, load, redraw } from "./live.js";
import { csv, save, today } from "./save.js";

/** @import * as api from "./api.js" */
/** @import {Place, Snapshot} from "./live.js" */

/** As many VMs as an answer has. */
const ROWS = 200;
const OUTAGES_LISTED = 50;
const RELOAD_MILLIS = 10_000;
const MONTH = new Intl.DateTimeFormat(undefined, { month: "long", year: "numeric" });
const { timeZone } = MONTH.resolvedOptions();

// Unknown time up to this part of the uptime, 26 s of a month, makes no range.
const NEGLIGIBLE_PART = 100_000;

/** @type {unknown} */
let exportNews = nothing;

/**
 * Rounds down, so that only a time without an outage has 100.
 * @param {number | undefined} share
 */
const percent = (share) => (share === undefined ? "" : String(Math.floor(share * 100_000) / 1000));

/**
 * With unknown time it is a range, whose lower end counts that time as downtime.
 * @param {api.Uptime} uptime
 */
function up({ share, up: seconds, unplanned, unknown }) {
  if (share === undefined) return "";
  const least = unknown * NEGLIGIBLE_PART > seconds ? seconds / (seconds + unplanned + unknown) : share;
  return `${[...new Set([least, share].map(percent))].join(" to ")} %`;
}

/** @param {{vm: string, removed: boolean}} subject */
const nameOf = ({ vm, removed }) => (removed ? `${vm} (removed)` : vmLink(vm));

/** @param {number | undefined} seconds */
const length = (seconds) => (seconds ? duration(seconds) : "");

/** @param {api.Uptime} uptime */
function monthMood({ share, unplanned, unknown }) {
  if (unplanned) return (share ?? 0) >= 0.999 ? "warn" : "bad";
  return share === undefined || unknown ? "idle" : "good";
}

/** @param {api.Uptime[]} months */
function strip(months) {
  const texts = months.map((month) => `${month.month}: ${up(month) || "no data"}`);
  return html`<span class="strip" role="img" aria-label=${texts.join(", ")}>${months.map((month, at) => html`<i class=${monthMood(month)} title=${texts[at]}></i>`)}</span>`;
}

const DOWN = ["Unplanned", "Planned", "Unknown"];
/** @param {api.Uptime} uptime */
const down = ({ unplanned, planned, unknown }) => [unplanned, planned, unknown].map(length);

/** @type {(vms: api.VmAvailability[], hasNames: boolean) => unknown} */
function outageTable(vms, hasNames) {
  const outages = vms
    .flatMap(({ vm, removed, outages }) => outages.map((outage) => ({ vm, removed, ...outage })))
    .sort((one, other) => Date.parse(other.since) - Date.parse(one.since));
  const rows = outages
    .slice(0, OUTAGES_LISTED)
    .map((outage) => [
      nameOf(outage),
      time(outage.since),
      duration(outage.length) + (outage.ongoing ? " so far" : ""),
      badge(outage.planned ? "planned" : "unplanned", outage.planned ? "idle" : "bad"),
      hostLink(outage.host),
      plain(outage.why),
    ]);
  const from = hasNames ? 0 : 1;
  return rows.length
    ? table(
        "List of outages",
        ["VM", "Down since", "Duration", "Type", "Host", "Cause"].slice(from),
        rows.map((row) => row.slice(from)),
      )
    : html`<p class="muted">No outages.</p>`;
}

/** @param {string} name */
export const ofVm = (name) =>
  section(
    "uptime",
    "Uptime",
    nothing,
    whenLoaded(load("GetAvailability", { vms: [name], timeZone }, { reloadMillis: RELOAD_MILLIS }), ({ vms }) => [
      table(
        "Months",
        ["Month", "Uptime", ...DOWN],
        vms.flatMap(({ months }) => months.toReversed().map((month) => [month.month, up(month), ...down(month)])),
      ),
      outageTable(vms, false),
    ]),
  );

/** @param {number} seconds */
const whole = (seconds) => String(Math.round(seconds));

/** @type {Record<string, [heads: string[], rowsOf: (vm: api.VmAvailability) => string[][]]>} */
const FILES = {
  months: [
    ["VM", "Month", "Percent up", "Seconds up", ...DOWN],
    ({ vm, months }) =>
      months.map((each) => [vm, each.month, percent(each.share), ...[each.up, each.unplanned, each.planned, each.unknown].map(whole)]),
  ],
  outages: [
    ["VM", "Since", "Seconds", "Kind", "Cause", "Host"],
    ({ vm, outages }) =>
      outages.map((each) => [vm, each.since, whole(each.length), each.planned ? "planned" : "unplanned", each.cause, each.host]),
  ],
};

/** @type {(cluster: string, query: {timeZone: string}, what: string) => Promise<void>} */
async function exportAll(cluster, query, what) {
  const [heads, rowsOf] = FILES[what];
  /** @type {api.VmAvailability[]} */
  const vms = [];
  for (let isMore = true; isMore;) {
    const { answer, problem } = await call("GetAvailability", { ...query, allOutages: what === "outages", skip: vms.length });
    exportNews = problem ? refusal(problem) : nothing;
    redraw();
    if (problem) return;
    vms.push(...answer.vms);
    isMore = answer.vms.length > 0 && vms.length < answer.total;
  }
  if (what === "outages" && vms.some((vm) => vm.omittedOutages)) {
    exportNews = html`<p class="card" role="alert">The oldest outages are missing from the file. Export each month separately.</p>`;
    redraw();
  }
  save(`${cluster}-${what}-${today()}.csv`, "text/csv", csv([heads, ...vms.flatMap(rowsOf)]));
}

/** @param {number} back */
const monthStart = (back) => new Date(new Date().getFullYear(), new Date().getMonth() - back);

const PERIODS = [
  ["", "Last 12 months"],
  ...Array.from({ length: 12 }, (unused, back) => [String(back + 1), MONTH.format(monthStart(back))]),
];

/** @type {(snapshot: Snapshot, place: Place) => unknown} */
export function availability({ status }, place) {
  const back = Number(place.month) - 1;
  const query = { timeZone, ...(back >= 0 ? { since: monthStart(back), until: monthStart(back - 1) } : { since: monthStart(11) }) };
  const page = Math.max(0, Number(place.page) || 0);
  const exports = Object.keys(FILES).map(
    (what) => html`<button @click=${() => exportAll(status.cluster, query, what)}>Export ${what}</button>`,
  );
  return html`
    <div class="title">
      <h2>Uptime</h2>
      <div class="buttons">${select("Period", PERIODS, place.month ?? "", (month) => ({ view: place.view, month }))} ${exports}</div>
    </div>
    ${exportNews}
    ${whenLoaded(
      load("GetAvailability", { ...query, skip: page * ROWS }, { key: address(place), reloadMillis: RELOAD_MILLIS }),
      ({ since, vms, all, total, silentNodes }) =>
        vms.length === 0
          ? html`<p class="card muted">No uptime was recorded in this period.</p>`
          : html`
      <div class="card">
        <p class="muted">Since ${time(since)}. The uptime percentage excludes planned downtime. It is shown as a range if a VM's state was unknown for some time.
          ${silentNodes.length ? `No response from ${silentNodes.join(", ")}. Periods that are recorded only there count as unknown.` : nothing}</p>
        ${table(
          "Uptime of each VM",
          ["VM", "Uptime", "By month", ...DOWN],
          [
            ...(all && total > 1 ? [[html`<strong>All ${total} VMs</strong>`, up(all), "", ...down(all)]] : []),
            ...vms.map((vm) => [nameOf(vm), up(vm.all), strip(vm.months), ...down(vm.all)]),
          ],
        )}
      </div>
      ${pager({ page, pages: Math.ceil(total / ROWS) }, place)} ${section("outages", "Recent outages", nothing, outageTable(vms, true))}`,
    )}`;
}
