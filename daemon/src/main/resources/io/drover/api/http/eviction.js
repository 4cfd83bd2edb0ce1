// The buttons and the dialog that confirm a host's power-off, evict it or replace it.
import { html, nothing, render } from "./lit-html.js";
import { block, plain, sentence, table } from "./format.js";
import { refusal } from "./remedy.js";
import { field } from "./fields.js";
import { may } from "./actions.js";
import { planConfirmation, planEviction, planReplacement, send } from "./eviction-plan.js";

/** @import {Host, Plan, Problem, Step} from "./eviction-plan.js" */
/** @typedef {{verb: string, title: string, hasSuccessor?: boolean, planner: (host: Host, successor: string) => Promise<Plan>, next?: () => void}} Task */

const TYPING_MILLIS = 250;
const RETRY_MILLIS = 1000;

/** Allows for several changes of the voters, a lease apart. */
const WAIT_MILLIS = 300_000;

const dialog = /** @type {HTMLDialogElement} */ (document.querySelector("dialog"));

/** @param {Host} host */
function remainingVms({ name, remainingVms, heardAgo, witness }) {
  const rows = remainingVms.map((vm) => [vm.name, html`<span>${plain(sentence(vm.note))}</span>`]);
  return [
    rows.length ? html`<h3>Still registered on ${name}</h3> ${table("Remaining VMs", ["VM", "Note"], rows)}` : nothing,
    heardAgo === undefined && !witness
      ? html`<p>${name} has not reported to the current coordinator, so it may have unclustered VMs that are not listed.</p>`
      : nothing,
  ];
}

/** @type {(token: string, host: Host) => unknown} */
const joinInstructions = (token, { witness }) => html`
  <div class="field">
    <label for="token">Join token</label> <input id="token" readonly .value=${token}>
    <small>The token works once, within an hour, and only while you are logged in. Keep it secret. On a new Windows host, run:</small>
    ${block(`.\\windows\\Install-Drover.ps1 -Join '${token}'${witness ? " -Witness" : ""}`)}
  </div>`;

/** @type {(host: Host, task: Task) => void} */
function openDialog(host, { verb, title, hasSuccessor, planner, next }) {
  const form = document.createElement("form");
  const fields = [
    ...(hasSuccessor ? [{ name: "successor", label: "Name of the new host", value: host.name }] : []),
    { name: "isOff", label: `${host.name} is powered off and will stay off`, type: "checkbox" },
    {
      name: "reason",
      label: "How you verified the power-off",
      hint: "if the host is still running, a VM can run on two hosts and corrupt its disks (split brain)",
    },
  ];
  /** @type {Plan | undefined} */
  let plan;
  /** @type {Problem | undefined} */
  let failure;
  let stepsDone = 0;
  let isBusy = false;
  let token = "";
  let typing = 0;

  /** @param {string} name */
  const value = (name) => String(new FormData(form).get(name) ?? "").trim();
  const isOpen = () => dialog.open && form.isConnected;

  function preview() {
    plan = failure = undefined;
    clearTimeout(typing);
    const timer = setTimeout(async () => {
      const planned = await planner(host, value("successor"));
      if (timer === typing) plan = planned;
      draw();
    }, TYPING_MILLIS);
    typing = timer;
  }

  /** @type {(step: Step, reason: string) => Promise<void>} */
  async function run({ method, request, waits = false }, reason) {
    const end = performance.now() + WAIT_MILLIS;
    do {
      const { answer, problem } = await send(method, { ...request, context: { reason, dryRun: waits } });
      failure = problem;
      token = answer?.token ?? token;
      if (!problem || !waits) return;
      draw();
      await new Promise((resolve) => setTimeout(resolve, RETRY_MILLIS));
    } while (isOpen() && performance.now() < end);
  }

  /** After a failure, it continues with the step that failed. Closing the dialog leaves the rest undone. */
  async function submit() {
    const reason = value("reason");
    isBusy = true;
    for (const step of plan?.steps.slice(stepsDone) ?? []) {
      draw();
      await run(step, reason);
      if (failure || !isOpen()) break;
      stepsDone++;
    }
    isBusy = false;
    draw();
    if (next && !failure && isOpen()) {
      dialog.close();
      next();
    }
  }

  /** @param {Plan} plan */
  const progress = ({ steps, notes }) => html`
    <ol>${steps.map(({ text }, index) => html`<li>${text}${index < stepsDone ? html`: <b>done</b>` : nothing}</li>`)}</ol>
    ${notes.map((note) => html`<p>${plain(note)}</p>`)}
    ${failure && (isBusy ? html`<p class="muted">Waiting, because ${failure.why}.</p>` : refusal(failure))}`;

  function draw() {
    const hasBegun = isBusy || stepsDone > 0;
    const isDone = stepsDone > 0 && stepsDone === plan?.steps.length;
    const isReady = plan && !plan.problem && !isBusy && value("isOff") && value("reason");
    render(
      html`
        <h2 id="dialog-title">${title}</h2>
        ${isDone ? nothing : html`<div class="fields" ?inert=${hasBegun}>${fields.map((each) => field(each))}</div>`}
        ${token ? joinInstructions(token, host) : nothing}
        <section class="preview" aria-live="polite" aria-labelledby="preview" tabindex="0">
          ${hasBegun || next ? nothing : remainingVms(host)}
          <h3 id="preview">${isDone ? "Done" : hasBegun ? "Progress" : "Preview"}</h3>
          ${plan ? (plan.problem ? refusal(plan.problem) : progress(plan)) : html`<p class="muted">Checking…</p>`}
          ${isDone ? remainingVms(host) : nothing}
        </section>
        <div class="buttons">
          <button type="button" @click=${() => dialog.close()}>Close</button>
          ${isDone ? nothing : html`<button class="primary" ?disabled=${!isReady}>${verb}</button>`}
        </div>`,
      form,
    );
  }

  form.addEventListener("input", ({ target }) => {
    if (target === form.elements.namedItem("successor")) preview();
    draw();
  });
  form.addEventListener("submit", (event) => {
    event.preventDefault();
    submit();
  });
  draw();
  dialog.replaceChildren(form);
  if (!dialog.open) dialog.showModal();
  preview();
}

/** @param {Host} host */
export const isLost = ({ state }) => ["Down", "Isolated"].includes(state);

/** @type {(name: string) => Task} */
const confirmation = (name) => ({ verb: "Confirm power-off", title: `Confirm power-off of ${name}`, planner: planConfirmation });

/** @type {(host: Host, task: Task) => unknown} */
const button = (host, task) =>
  html`<button type="button" aria-label=${task.title} @click=${() => openDialog(host, task)}>${task.verb}</button>`;

/**
 * Calls `next` once the confirmation is recorded.
 * @type {(name: string, next?: () => void) => unknown}
 */
export const confirmPowerOffButton = (name, next) =>
  may("administrator")
    ? button({ name, state: "Down", witness: false, vms: [], remainingVms: [] }, { ...confirmation(name), next })
    : nothing;

/** @param {Host} host */
export function evictionButtons(host) {
  if (!may("administrator")) return nothing;

  return [
    isLost(host) ? button(host, { verb: "Replace", title: `Replace ${host.name}`, planner: planReplacement, hasSuccessor: true }) : nothing,
    button(host, { verb: "Evict", title: `Evict ${host.name}`, planner: planEviction }),
  ];
}
