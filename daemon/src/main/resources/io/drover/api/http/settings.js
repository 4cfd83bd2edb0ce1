// Automatic action, rules and settings.
import { html } from "./lit-html.js";
import { badge, table, whenLoaded, words } from "./format.js";
import { load } from "./live.js";
import * as actions from "./actions.js";

const ruleRow = ({ rule, holds, where, why }) => [
  rule.name,
  words(rule.kind) + (rule.enforced ? ", enforced" : ""),
  rule.vms.join(", "),
  [badge(holds ? "holds" : "broken", holds ? "good" : "bad"), " ", [where, why].filter(Boolean).join("; ")],
  actions.removeRule(rule.name),
];

const settingRow = (setting) => [
  html`<code>${setting.name}</code>`,
  setting.value === setting.defaultValue
    ? setting.value
    : html`<b>${setting.value}</b> <span class="muted">(default ${setting.defaultValue})</span>`,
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
    ${whenLoaded(
      load("GetConfig"),
      ({ rules, settings }) => html`
      <section class="card" aria-labelledby="rules">
        <div class="title"><h2 id="rules">Rules</h2> <div class="buttons">${actions.addRule()}</div></div>
        ${rules.length ? table("List of rules", ["Rule", "Keeps", "VMs", "State", "Action"], rules.map(ruleRow)) : html`<p class="muted">None yet.</p>`}
      </section>
      <section class="card" aria-labelledby="settings">
        <h2 id="settings">Settings</h2>
        ${table("List of settings", ["Setting", "Value", "Meaning", "Action"], settings.map(settingRow))}
      </section>`,
    )}`;
}
