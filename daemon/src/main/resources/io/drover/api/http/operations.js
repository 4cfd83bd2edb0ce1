// Operations with their progress and steps.
import { html, nothing } from "./lit-html.js";
import { badge, duration, mood, sentence, table, time, total, vmLink, words } from "./format.js";
import * as actions from "./actions.js";

const title = ({ kind, node, vm }) => (node || vm ? `${sentence(words(kind))} ${node || vm}` : "Balance");

/** "Running" is good news of a VM, but of an operation it only means that it is not over. */
const state = (word) => badge(word, word === "Running" ? "busy" : mood(word));

export function summary(snapshot, operation) {
  const counts = snapshot.steps[operation.id];
  const done = counts.Done ?? 0;
  return html`
    <div class="operation" data-operation=${operation.id}>
      <div class="title"><h3>${title(operation)}</h3> ${state(operation.state)}</div>
      ${operation.state === "Running" ? html`<progress max=${total(counts)} value=${done} aria-label=${title(operation)}></progress>` : nothing}
      <p class="muted">${done} of ${total(counts)} done · ${time(operation.createdAt)} · ${operation.actor}${operation.reason && ": " + operation.reason}</p>
      ${operation.state === "Failed" ? html`<p>${sentence(operation.message)}</p>` : nothing}
      ${operation.state === "Running" ? html`<div class="buttons">${actions.cancel(operation.id, title(operation))}</div>` : nothing}
    </div>`;
}

const steps = (operation) =>
  table(
    `Steps of ${operation.id}`,
    ["VM", "State", "Move", "Blackout", "Took", "Note"],
    operation.steps.map((step) => [
      vmLink(step.vm),
      state(step.state),
      [step.source, step.target].filter(Boolean).join(" → "),
      duration(step.blackout),
      duration(step.duration),
      step.message + (step.remedy && ` To do: ${step.remedy}`),
    ]),
  );

export const operations = (snapshot) => html`
  <h2>Operations</h2>
  ${snapshot.status.operations.length ? nothing : html`<p class="muted">None yet.</p>`}
  ${snapshot.status.operations.map(
    (operation) => html`
    <article class="card">${summary(snapshot, operation)} ${operation.steps.length ? steps(operation) : nothing}</article>`,
  )}`;
