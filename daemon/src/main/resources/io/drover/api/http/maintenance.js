// The current or last rolling update, the window in which the cluster begins the next, and each host's last update.
import { html, nothing } from "./lit-html.js";
import { badge, counted, dateAndTime, hostLink, plain, section, sentence, table, time } from "./format.js";
import { load } from "./live.js";
import * as actions from "./actions.js";

const DAY_MILLIS = 24 * 60 * 60 * 1000;
const STAGES = {
  Waiting: "is waiting to drain",
  Draining: "is draining",
  Working: "is updating",
  Returning: "is waiting for the return of",
};

/** Returns what the run waits for on its current host, or why it has stopped. */
const noteOn = (node, lead) => plain(lead?.note.replace(node + ": ", ""));

/** Says how the run stands, worded to follow "The rolling update"; nothing if it has been over for a day. */
export function progress({ at, settings: { maintenance: run, maintenanceLead: lead } }) {
  if (!run) return "";
  const { pending, done, failed, runner, paused, stage, changedAt } = run;
  if (pending.length === 0) {
    const isNews = done.length + failed.length > 0 && Date.parse(at) - Date.parse(changedAt) < DAY_MILLIS;
    return (
      isNews &&
      html`ended on ${time(changedAt)}: ${counted(done.length, "host")} updated${failed.length ? `, ${failed.length} not updated` : ""}.`
    );
  }
  if (!runner) return `${paused ? "is paused" : "has stopped"}. The next host is ${pending[0]}.`;
  if (Date.parse(lead?.order?.at) > Date.parse(at)) return html`starts on ${time(lead.order.at)}.`;
  const counts = `${done.length} of ${done.length + failed.length + pending.length} done`;
  // The other notes tell steps, which the stage tells too.
  const note = noteOn(pending[0], lead);
  return html`${STAGES[stage]} ${pending[0]} (${counts})${paused ? ", and will pause after the current host" : ""}.
    ${note.startsWith("waiting") ? html`<span class="advice">${sentence(note)}.</span>` : nothing}`;
}

const hosts = ({ done, failed, pending, stage }, lead) =>
  table(
    "Hosts of the rolling update",
    ["Host", "State", "Note"],
    [
      ...done.map((node) => [hostLink(node), badge("Done"), ""]),
      ...failed.map(({ key, value }) => [hostLink(key), badge("Failed"), plain(value)]),
      ...pending.map((node, at) => [
        hostLink(node),
        at === 0 && stage !== "Waiting" ? badge(stage, "busy") : badge("Waiting"),
        at === 0 ? noteOn(node, lead) : "",
      ]),
    ],
  );

const lastUpdates = (updates) =>
  table(
    "Last update of each host",
    ["Host", "Last updated", "Missed update"],
    updates.map(({ node, updatedAt, missed }) => [
      hostLink(node),
      updatedAt ? dateAndTime(updatedAt) : "no update recorded",
      missed
        ? html`<span>${missed.dismissed ? badge("Dismissed", "idle") : badge(missed.installed ? "Failed" : "Missed")} ${plain(missed.why)}</span>`
        : "",
    ]),
  );

function buttons(run, settings) {
  const setWindow = actions.setWindow(settings["maintenance.window"] ?? "");
  if (!(run?.pending.length > 0)) return [actions.startMaintenance(settings), setWindow];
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
    run?.pending.length + run?.done.length + run?.failed.length > 0 ? hosts(run, lead) : nothing,
    hostUpdates.length ? lastUpdates(hostUpdates) : nothing,
  ]);
}
