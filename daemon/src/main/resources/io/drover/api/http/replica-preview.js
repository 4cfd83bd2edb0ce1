// Draws what a failover to Hyper-V replicas, or a test of them, would do.
import { html } from "./lit-html.js";
import { badge, dateAndTime, duration, plain, table, time, vmLink } from "./format.js";
import { stepsOr, toDo } from "./remedy.js";

/** @import {Control} from "./remedy.js" */
/** @import {ReplicaRecovery as Recovery} from "./api.js" */

/** @param {Recovery} recovery */
export const isPossible = ({ obstacles }) => obstacles.length === 0;

/** @param {Recovery} recovery */
const verdict = (recovery) => (isPossible(recovery) ? badge("yes", "good") : badge("no", "warn"));

/** @param {Recovery} recovery */
const age = ({ target, copyAge }) => target && (duration(copyAge) || "unknown");

/** @param {Recovery} recovery */
const loss = ({ target, safeUntil, copyAge }) =>
  target &&
  (safeUntil
    ? html`<span>writes after ${time(safeUntil)}</span>`
    : html`<span>${badge("unknown", "bad")} ${copyAge === undefined ? "" : `last copy ${duration(copyAge)} ago`}</span>`);

/** @param {Recovery} recovery */
const tested = ({ lastTest }) =>
  lastTest ? html`<span>${lastTest.passed ? badge("passed", "good") : badge("failed", "bad")} ${dateAndTime(lastTest.at)}</span>` : "never";

/**
 * Returns each distinct item once, with a label for the VMs that have it.
 * @type {<T>(all: Recovery[], itemsOf: (recovery: Recovery) => T[], keyOf: (item: T) => string) => {item: T, label: string}[]}
 */
function grouped(all, itemsOf, keyOf) {
  const groups = new Map();
  for (const recovery of all) {
    for (const item of itemsOf(recovery)) {
      if (!groups.has(keyOf(item))) groups.set(keyOf(item), { item, vms: [] });
      groups.get(keyOf(item)).vms.push(recovery.vm);
    }
  }
  return [...groups.values()].map(({ item, vms }) => ({
    item,
    label: vms.length > 1 && vms.length === all.length ? "Each VM" : vms.join(", "),
  }));
}

/** @type {(all: Recovery[], own?: Control) => unknown} */
function findings(all, own) {
  const obstacles = grouped(
    all,
    (each) => each.obstacles,
    ({ why, remedy }) => why + remedy,
  );
  const warnings = grouped(all, (each) => each.warnings, String);
  return [
    obstacles.map(
      ({ item, label }) =>
        html`<div class="refusal"><p><strong>${label}:</strong> ${plain(item.why)}</p> ${toDo(stepsOr(item.remedySteps, item.remedy), own)}</div>`,
    ),
    warnings.map(({ item, label }) => html`<p class="caution"><strong>${label}:</strong> ${plain(item)}</p>`),
  ];
}

/**
 * The findings come first, because a long table would push them out of sight.
 * @type {(all: Recovery[], own?: Control) => unknown}
 */
export const failoverPreview = (all, own) => [
  findings(all, own),
  table(
    "VMs in start order",
    ["VM", "Fails over", "Replica on", "Possible data loss"],
    all.map((each) => [each.vm, verdict(each), each.target, loss(each)]),
  ),
];

/** @param {Recovery[]} all */
export const testPreview = (all) => [
  findings(all),
  table(
    "Replicas to test",
    ["VM", "Can be tested", "Replica on", "Last test"],
    all.map((each) => [each.vm, verdict(each), each.target, tested(each)]),
  ),
];

/** @param {Recovery[]} all */
export const readiness = (all) => [
  table(
    "Replicas",
    ["VM", "Recoverable", "Replica on", "Age of copy", "Last test"],
    all.map((each) => [
      vmLink(each.vm),
      isPossible(each) && each.lastTest?.passed === false ? badge("no", "warn") : verdict(each),
      each.target,
      age(each),
      tested(each),
    ]),
  ),
  findings(all),
];
