// Automatic failover, the backup and the settings.
import { html, nothing } from "./lit-html.js";
import { badge, counted, section, table } from "./format.js";
import { refusal, whenLoaded } from "./remedy.js";
import { call, load, redraw } from "./live.js";
import { choiceText, meaningOf } from "./fields.js";
import { integrations } from "./integrations.js";
import { save, today } from "./save.js";
import * as actions from "./actions.js";

/** @import * as api from "./api.js" */
/** @import {Snapshot} from "./live.js" */

/** @type {unknown} */
let backupNews = nothing;

/** @param {string} cluster */
async function backUp(cluster) {
  const { answer, problem } = await call("GetBackup", {});
  if (answer) save(`${cluster}-${today()}.backup`, "text/plain", answer.text);
  backupNews = answer ? html`<p role="status">The backup lists ${counted(answer.vms, "VM")}.</p>` : refusal(problem);
  redraw();
}

/** @param {api.GetStatusResponse} status */
const backup = ({ cluster }) =>
  section(
    "backup",
    "Backup",
    html`<button @click=${() => backUp(cluster)}>Download a backup</button>`,
    html`<p class="muted">A backup of the cluster database contains the list of VMs, the rules, the racks and the settings. It contains no disks or keys.
      To restore a backup, run <code>drover restore FILE</code></p> ${backupNews}`,
  );

/** By the beginning of their names. */
const GROUPS = {
  maintenance: "Rolling updates",
  failover: "Failover",
  health: "Health",
  placement: "Placement",
  "": "Migrations",
  lease: "Leases",
};

/** @param {api.Setting} setting */
const groupOf = ({ name }) => (Object.hasOwn(GROUPS, name.split(".")[0]) ? name.split(".")[0] : "");

/** @param {api.Setting} setting */
function settingRow(setting) {
  /** @param {string} value */
  const shown = (value) => (setting.choices.length ? choiceText(value) : value || "none");
  return [
    html`${setting.label || setting.name}<small class="lines">${setting.term || setting.name}</small>`,
    setting.value === setting.defaultValue
      ? shown(setting.value)
      : html`<span><b>${shown(setting.value)}</b> <span class="muted">(default ${shown(setting.defaultValue)})</span></span>`,
    html`<span class="muted">${meaningOf(setting)}</span>`,
    actions.setConfig(setting),
  ];
}

/**
 * Most clusters keep the defaults, so only the settings of rolling updates are unfolded.
 * @param {api.GetConfigResponse} config
 */
const groups = ({ settings }) =>
  Object.entries(GROUPS).map(([group, title]) => {
    const own = settings.filter((setting) => groupOf(setting) === group);
    if (own.length === 0) return nothing;
    const changed = own.filter(({ value, defaultValue }) => value !== defaultValue).length;
    return html`
      <details class="card settings" ?open=${group === "maintenance"}>
        <summary><b>${title}</b> <span class="muted">${counted(own.length, "setting")}${changed ? `, ${changed} changed` : ""}</span></summary>
        ${table("Settings: " + title, ["Setting", "Value", "Description", "Action"], own.map(settingRow))}
      </details>`;
  });

/** @param {Snapshot} snapshot */
export function settings(snapshot) {
  const isArmed = !snapshot.status.settings.failover?.disarmed;
  return html`
    <section class="card" aria-labelledby="automatic">
      <div class="title">
        <h2 id="automatic">Automatic failover</h2> ${badge(isArmed ? "enabled" : "suspended", isArmed ? "good" : "warn")}
        <div class="buttons">${isArmed ? actions.disarm() : actions.arm()}</div>
      </div>
      <p class="muted">While automatic failover is suspended, the cluster does not fence hosts, and does not start or migrate VMs by itself.</p>
    </section>
    ${whenLoaded(load("GetConfig"), (config) => [integrations(config.integrations, location.protocol === "https:"), groups(config)])}
    ${backup(snapshot.status)}`;
}
