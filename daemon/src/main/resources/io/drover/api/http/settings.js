// Automatic action, the backup and the settings.
import { html, nothing } from "./lit-html.js";
import { badge, counted, refusal, section, table, whenLoaded } from "./format.js";
import { call, load, redraw } from "./live.js";
import { save, today } from "./save.js";
import * as actions from "./actions.js";

let backupNews = nothing;

async function backUp(cluster) {
  const { answer, problem } = await call("GetBackup", {});
  if (answer) save(`${cluster}-${today()}.backup`, "text/plain", answer.text);
  backupNews = answer ? html`<p role="status">The backup has ${counted(answer.vms, "VM")}.</p>` : refusal(problem);
  redraw();
}

const backup = ({ cluster }) =>
  section(
    "backup",
    "Backup",
    html`<button @click=${() => backUp(cluster)}>Download a backup</button>`,
    html`<p class="muted">It has the list of VMs, the rules, the racks and the settings, but no disks and no keys.
      To bring them back: <code>drover restore FILE</code></p> ${backupNews}`,
  );

const settingRow = (setting) => [
  html`<code>${setting.name}</code>`,
  setting.value === setting.defaultValue
    ? setting.value
    : html`<span><b>${setting.value}</b> <span class="muted">(default ${setting.defaultValue})</span></span>`,
  html`<span class="muted">${setting.meaning}</span>`,
  actions.setConfig(setting),
];

export function settings(snapshot) {
  const isArmed = !snapshot.status.settings.failover?.disarmed;
  return html`
    <section class="card" aria-labelledby="automatic">
      <div class="title">
        <h2 id="automatic">Automatic action</h2> ${badge(isArmed ? "armed" : "disarmed", isArmed ? "good" : "warn")}
        <div class="buttons">${isArmed ? actions.disarm() : actions.arm()}</div>
      </div>
      <p class="muted">A disarmed cluster fences, starts and moves nothing by itself.</p>
    </section>
    ${backup(snapshot.status)}
    ${whenLoaded(load("GetConfig"), ({ settings }) =>
      section(
        "settings",
        "Settings",
        nothing,
        table("List of settings", ["Setting", "Value", "Meaning", "Action"], settings.map(settingRow)),
      ),
    )}`;
}
