// Operations with their progress and steps.
import { html, nothing } from "./lit-html.js";
import { badge, duration, mood, plain, sentence, table, time, total, vmLink, words } from "./format.js";
import { stepsOr, toDo } from "./remedy.js";
import { failoverSummary } from "./failover.js";
import { maintenance } from "./maintenance.js";
import * as actions from "./actions.js";

/** @import * as api from "./api.js" */
/** @import {Snapshot} from "./live.js" */

/**
 * A restart is a start whose step has a source.
 * @param {api.OperationRecord} operation
 */
const verb = ({ kind, steps }) => (kind === "Start" && steps?.[0]?.source ? "Restart" : sentence(words(kind)));

/** @param {api.OperationRecord} operation */
const isOfReplicas = ({ kind }) => kind === "ReplicaFailover" || kind === "ReplicaTest";

/** @param {api.OperationRecord} operation */
function title(operation) {
  if (isOfReplicas(operation)) return verb(operation);
  return operation.node || operation.vm ? `${verb(operation)} ${operation.node || operation.vm}` : "Balance";
}

/**
 * "Running" is good news of a VM, but of an operation it only means that it is not over.
 * @param {string} word
 */
const state = (word) => badge(word, word === "Running" ? "busy" : mood(word));

/** @type {(snapshot: Snapshot, operation: api.OperationRecord) => unknown} */
function summary(snapshot, operation) {
  const counts = snapshot.steps[operation.id];
  const done = counts.Done ?? 0;
  return html`
    <div class="operation" data-operation=${operation.id}>
      <div class="title"><h3>${title(operation)}</h3> ${state(operation.state)}</div>
      ${operation.state === "Running" ? html`<progress max=${total(counts)} value=${done} aria-label=${title(operation)}></progress>` : nothing}
      <p class="muted">${total(counts) ? `${done} of ${total(counts)} done · ` : nothing}${time(operation.createdAt)} · ${operation.actor}${operation.reason && ": " + operation.reason}</p>
      ${operation.state === "Running" && !(operation.vm && /^(Start|Stop)$/.test(operation.kind)) ? html`<div class="buttons">${actions.cancel(operation.id, title(operation))}</div>` : nothing}
    </div>`;
}

/** @type {<Cell>(operation: api.OperationRecord, cell: Cell) => Cell[]} */
const ifLossy = ({ kind }, cell) => (kind === "ReplicaFailover" ? [cell] : []);

/** @param {api.OperationStep} step */
const loss = ({ attempts, attemptsPutOff = 0, safeUntil, unreplicatedDisks }) =>
  attempts > attemptsPutOff
    ? html`${safeUntil ? html`writes after ${time(safeUntil)}` : "unknown"}${unreplicatedDisks.map((disk) => `, and ${disk}`)}`
    : "";

/**
 * The dialog of a drain has all its options.
 * @type {(operation: api.OperationRecord, action: api.RemedyAction) => unknown}
 */
const again = ({ kind, node }, action) => (kind === "Drain" && action.kind === "repeat" ? actions.drain(node, "Drain again") : nothing);

/** @param {api.OperationRecord} operation */
const steps = (operation) =>
  table(
    `Steps of ${operation.id}`,
    [
      "VM",
      "State",
      ...(isOfReplicas(operation) ? ["Replica on", ...ifLossy(operation, "Possible data loss")] : ["Migration", "Blackout", "Duration"]),
      "Note",
    ],
    operation.steps.map((step) => [
      // A role that is not monitored has no page.
      step.role ? html`${step.vm} <span class="muted">Windows role</span>` : vmLink(step.vm),
      state(step.state),
      ...(isOfReplicas(operation)
        ? [step.target, ...ifLossy(operation, loss(step))]
        : [[step.source, step.target].filter(Boolean).join(" → "), duration(step.blackout), duration(step.duration)]),
      html`<div>${plain(step.message)} ${toDo(stepsOr(step.remedySteps, step.remedy), (action) => again(operation, action))}</div>`,
    ]),
  );

/**
 * The steps say why it has failed, unless none of them has.
 * @param {api.OperationRecord} operation
 */
function details(operation) {
  const isUntold = operation.state === "Failed" && operation.steps.every((step) => step.state !== "Failed");
  return [isUntold ? html`<p>${sentence(plain(operation.message))}</p>` : nothing, operation.steps.length ? steps(operation) : nothing];
}

/**
 * Returns the operations and the failovers: those that run, and then the newest first.
 * @type {(snapshot: Snapshot) => {summary: () => unknown, operation?: api.OperationRecord}[]}
 */
export const recent = (snapshot) =>
  [
    ...snapshot.failovers.map((each) => ({ at: each.at, isOpen: each.down > 0, summary: () => failoverSummary(each) })),
    ...snapshot.status.operations.map((operation) => ({
      at: operation.createdAt,
      isOpen: operation.state === "Running",
      summary: () => summary(snapshot, operation),
      operation,
    })),
  ].sort((one, other) => Number(other.isOpen) - Number(one.isOpen) || Date.parse(other.at) - Date.parse(one.at));

/** @param {Snapshot} snapshot */
export function operations(snapshot) {
  const all = recent(snapshot);
  return html`
    ${maintenance()}
    <h2>Operations</h2>
    ${all.length ? nothing : html`<p class="muted">No recent operations.</p>`}
    ${all.map(({ summary, operation }) => html`<article class="card">${summary()} ${operation ? details(operation) : nothing}</article>`)}`;
}
