// The current or last maintenance run.
import { html, nothing } from "./lit-html.js";
import { badge, section, table } from "./format.js";
import { load } from "./live.js";
import * as actions from "./actions.js";

function state({ runner, paused }) {
  if (!runner) return html`<p>The run has stopped. To go on: <code>drover maintenance resume --command COMMAND</code></p>`;
  return html`<p>${runner} does the work${paused ? ", and stops once the current host is back" : ""}.</p>`;
}

const hosts = ({ done, failed, pending, stage }) =>
  table(
    "Hosts of the maintenance run",
    ["Host", "State", "Note"],
    [
      ...done.map((node) => [node, badge("Done"), ""]),
      ...failed.map(({ key, value }) => [key, badge("Failed"), value]),
      ...pending.map((node, at) => [node, at === 0 && stage !== "Waiting" ? badge(stage, "busy") : badge("Waiting"), ""]),
    ],
  );

const HOW = html`
  <p class="muted">A run drains each host in turn, runs your command for it, and takes it back. It is begun where that command
    can run: <code>drover maintenance run --command COMMAND</code></p>`;

export function maintenance() {
  const run = load("GetConfig").answer?.maintenance;
  const isOpen = run?.pending.length > 0;
  const buttons = isOpen ? [run.paused ? nothing : actions.pauseMaintenance(), actions.cancelMaintenance()] : nothing;
  return section("maintenance", "Maintenance", buttons, [isOpen ? state(run) : HOW, run ? hosts(run) : nothing]);
}
