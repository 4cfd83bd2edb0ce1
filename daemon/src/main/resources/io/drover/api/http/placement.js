// What decides where VMs run and in which order they start: rules, racks and the start order.
import { html } from "./lit-html.js";
import { badge, pager, section, table, vmLink, words } from "./format.js";
import { whenLoaded } from "./remedy.js";
import { listed } from "./fields.js";
import { load } from "./live.js";
import * as actions from "./actions.js";

/** @import * as api from "./api.js" */
/** @import {Place, Snapshot} from "./live.js" */

/** @type {(label: string, heads: string[], rows: unknown[][], whenEmpty: string) => unknown} */
const list = (label, heads, rows, whenEmpty) => (rows.length ? table(label, heads, rows) : html`<p class="muted">${whenEmpty}</p>`);

/** @param {api.RuleStatus} status */
const ruleRow = ({ rule, holds, where, why, unknownVms }) => [
  rule.name,
  [words(rule.kind), ["Rack", "Site"].includes(rule.scope) && "by " + words(rule.scope), rule.enforced && "enforced"]
    .filter(Boolean)
    .join(", "),
  listed(rule.vms),
  unknownVms.length
    ? html`<span>${badge("not checked", "warn")} not in the cluster: ${unknownVms.join(", ")}</span>`
    : html`<span>${badge(holds ? "satisfied" : "violated", holds ? "good" : "bad")} ${[where, why].filter(Boolean).join("; ")}</span>`,
  actions.removeRule(rule.name),
];

/** @param {api.Rack} rack */
const rackRow = (rack) => [
  rack.name,
  rack.site,
  rack.nodes.join(", "),
  html`<div class="buttons">${actions.setRack(rack)} ${actions.removeRack(rack.name)}</div>`,
];

/** @param {api.VmStatus} vm */
const orderRow = (vm) => [vmLink(vm.name), listed(vm.spec.startAfter), actions.setStartOrder(vm)];

/** @type {(snapshot: Snapshot, place: Place) => unknown} */
export const placement = (snapshot, place) =>
  whenLoaded(load("GetConfig"), ({ rules, racks }) => [
    section(
      "rules",
      "Rules",
      actions.addRule(),
      list(
        "List of rules",
        ["Rule", "Type", "VMs", "State", "Action"],
        rules.map(ruleRow),
        "No rules are defined. A rule keeps VMs apart (anti-affinity) or together (affinity).",
      ),
    ),
    section(
      "racks",
      "Racks",
      actions.setRack(),
      list(
        "List of racks",
        ["Rack", "Site", "Hosts", "Action"],
        racks.map(rackRow),
        "No racks are defined. A rack is a fault domain: a group of hosts that can fail together.",
      ),
    ),
    section("order", "Start order", actions.addStartOrder(), [
      list(
        "Start dependencies",
        ["VM", "Starts after", "Action"],
        snapshot.status.vms.map(orderRow),
        "No start dependencies are defined. VMs with a higher priority start first.",
      ),
      pager(snapshot, place),
    ]),
  ]);
