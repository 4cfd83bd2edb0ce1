// The current or last rolling update, the window in which the cluster begins the next, and each host's last update.
import { html, nothing } from "./lit-html.js";
import { badge, counted, dateAndTime, duration, hostLink, plain, section, sentence, table, time } from "./format.js";
import { load } from "./live.js";
import * as actions from "./actions.js";

/** @import * as api from "./api.js" */

const DAY_MILLIS = 24 * 60 * 60 * 1000;
/** @type {Partial<Record<api.MaintenanceStage, string>>} */
const STAGES = {
  Waiting: "is waiting to drain",
  Draining: "is draining",
  Working: "is updating",
  Returning: "is waiting for the return of",
};

/**
 * Returns what the run waits for on its current host, or why it has stopped.
 * @type {(node: string, lead?: api.MaintenanceLead) => string}
 */
const noteOn = (node, lead) => plain(lead?.note.replace(node + ": ", ""));

/** @param {api.TurnReportRecord | undefined} turn */
const isSkipped = (turn) => turn?.check?.need === "None" && !turn.touched;

/** @param {api.TurnReportRecord | undefined} turn */
const hadNothingToInstall = (turn) => isSkipped(turn) || (turn?.applied && turn.installed?.count === 0);

/**
 * Says how the run stands, worded to follow "The rolling update"; nothing if it has been over for a day.
 * @param {api.GetStatusResponse} status
 */
export function progress({ at, settings: { maintenance: run, maintenanceLead: lead, updateHistory } }) {
  if (!run) return "";
  const { pending, done, failed, runner, paused, stage, changedAt } = run;
  if (pending.length === 0) {
    const isNews = done.length + failed.length > 0 && Date.parse(at) - Date.parse(changedAt) < DAY_MILLIS;
    const skipped = (updateHistory?.hosts ?? []).filter(({ node, turn }) => done.includes(node) && hadNothingToInstall(turn)).length;
    return (
      isNews &&
      html`ended on ${time(changedAt)}: ${counted(done.length - skipped, "host")} updated${skipped ? `, ${skipped} already up to date` : ""}${failed.length ? `, ${failed.length} not updated` : ""}.`
    );
  }
  if (!runner) return `${paused ? "is paused" : "has stopped"}. The next host is ${pending[0]}.`;
  if (lead?.order?.at && Date.parse(lead.order.at) > Date.parse(at)) {
    return paused ? html`is paused, and does not start on ${time(lead.order.at)}.` : html`starts on ${time(lead.order.at)}.`;
  }
  const counts = `${done.length} of ${done.length + failed.length + pending.length} done`;
  // The other notes tell steps, which the stage tells too.
  const note = noteOn(pending[0], lead);
  return html`${STAGES[stage]} ${pending[0]} (${counts})${paused ? ", and will pause after the current host" : ""}.
    ${note.startsWith("waiting") ? html`<span class="advice">${sentence(note)}.</span>` : nothing}`;
}

/** @type {Record<string, string>} */
const QUESTIONS = {
  PendingUpdates: "checking for updates",
  TestBefore: "starting a test VM",
  TestAfter: "starting a test VM",
  PendingAfter: "checking for updates",
};

/** @type {(run: api.MaintenanceRecord, lead: api.MaintenanceLead | undefined, updates: api.HostUpdateRecord[]) => unknown} */
const hosts = ({ done, failed, pending, stage }, lead, updates) =>
  table(
    "Hosts of the rolling update",
    ["Host", "State", "Note"],
    [
      ...done.map((node) => [hostLink(node), badge("Done"), ""]),
      ...failed.map(({ key, value }) => [hostLink(key), badge("Failed"), plain(value)]),
      ...pending.map((node, at) => [
        hostLink(node),
        at === 0 && stage !== "Waiting" ? badge(stage, "busy") : badge("Waiting"),
        at === 0 ? (QUESTIONS[updates.find((each) => each.node === node)?.turn?.question?.kind ?? ""] ?? noteOn(node, lead)) : "",
      ]),
    ],
  );

/** @param {api.TurnReportRecord} turn */
function installedIn(turn) {
  if (!turn.touched) return isSkipped(turn) ? "nothing; no updates were pending" : "nothing";
  if (!turn.installed) return "not reported by the update command";
  const { count, titles } = turn.installed;
  return titles.length
    ? html`<details>
        <summary>${counted(count, "update")}</summary>
        <ul>
          ${titles.map((title) => html`<li>${title}</li>`)} ${count > titles.length ? html`<li>${count - titles.length} more</li>` : nothing}
        </ul>
      </details>`
    : counted(count, "update");
}

/**
 * Only a start that worked before the update says something against it.
 * @param {api.TurnReportRecord} turn
 */
function testVmOf({ touched, testBefore, testAfter }) {
  if (!touched) return "";
  if (testAfter?.outcome === "Started") return badge("Started", "good");
  const hasStarted = testBefore?.outcome === "Started";
  const { why } = (hasStarted ? testAfter : (testBefore ?? testAfter)) ?? {};
  return html`<span>${hasStarted && testAfter?.outcome === "Failed" ? badge("Failed") : badge("NotChecked", "idle")} ${why}</span>`;
}

/** @param {api.TurnReportRecord} turn */
function migrationOf({ touched, migratedBack }) {
  if (!touched) return "";
  return migratedBack ? badge("Worked", "good") : badge("NotChecked", "idle");
}

/** @param {api.TurnReportRecord} turn */
const stopsOf = ({ stops }) =>
  stops.map(({ vm, length, since }) => `${vm} ${since ? "until after the turn" : `for ${duration(length)}`}`).join(", ");

/** @param {api.HostUpdateRecord[]} updates */
function lastTurns(updates) {
  const turns = updates
    .flatMap(({ turn, earlierTurns }) => [turn, ...earlierTurns])
    .flatMap((turn) => (turn?.endedAt ? [{ ...turn, endedAt: turn.endedAt }] : []));
  if (turns.length === 0) return nothing;
  return table(
    "Report of each host's last turn",
    ["Host", "Ended", "Took", "Installed", "Test VM", "Migration back", "Stopped guests"],
    turns.map((turn) => [
      hostLink(turn.node),
      dateAndTime(turn.endedAt),
      duration(Math.max(0, Date.parse(turn.endedAt) - Date.parse(turn.begunAt)) / 1000),
      installedIn(turn),
      testVmOf(turn),
      migrationOf(turn),
      stopsOf(turn),
    ]),
  );
}

/** @param {api.HostUpdateRecord[]} updates */
const lastUpdates = (updates) =>
  table(
    "Last update of each host",
    ["Host", "Last updated", "Missed update"],
    updates.map(({ node, updatedAt, missed, unproven, turn }) => [
      hostLink(node),
      updatedAt ? dateAndTime(updatedAt) : "no update recorded",
      unproven && turn?.endedAt
        ? html`<span>${badge(turn.failure ? "Failed" : "Unproven", turn.failure ? undefined : "warn")} ${plain(turn.failure || missed?.why)}</span>`
        : missed
          ? html`<span>${missed.dismissed ? badge("Dismissed", "idle") : badge("Missed")} ${plain(missed.why)}</span>`
          : "",
    ]),
  );

/** @type {(run: api.MaintenanceRecord | undefined, settings: Record<string, string>) => unknown} */
function buttons(run, settings) {
  const setWindow = actions.setWindow(settings["maintenance.window"] ?? "");
  if (!run?.pending.length) return [actions.startMaintenance(settings), setWindow];
  return [run.paused || !run.runner ? actions.resumeMaintenance() : actions.pauseMaintenance(), actions.cancelMaintenance(), setWindow];
}

export function maintenance() {
  const { maintenance: run, maintenanceLead: lead, nextWindow, hostUpdates = [], settings = [] } = load("GetConfig").answer ?? {};
  const values = Object.fromEntries(settings.map(({ name, value }) => [name, value]));
  const until = run?.runner && lead?.order?.until;
  // The dialogs open with the stored values, so their buttons wait for them.
  return section("maintenance", "Rolling updates", settings.length ? buttons(run, values) : nothing, [
    html`<p class="muted">
      ${run?.runner ? `This rolling update is orchestrated by ${run.runner}.` : "A rolling update drains one host at a time, updates it, reboots it if necessary, and resumes it."}
      ${until ? html`No host update starts after ${time(until)}.` : nothing}
      ${nextWindow ? html`The next maintenance window opens on ${time(nextWindow)} (${values["maintenance.window"]}).` : nothing}
    </p>`,
    run && run.pending.length + run.done.length + run.failed.length > 0 ? hosts(run, lead, hostUpdates) : nothing,
    hostUpdates.length ? lastUpdates(hostUpdates) : nothing,
    lastTurns(hostUpdates),
  ]);
}
