// Asks before a change. The button works only once a dry run of exactly this request has been shown.
import { html, nothing, render } from "./lit-html.js";
import { plain, sentence, size, table, words } from "./format.js";
import { refusal, remedy, stepsOr } from "./remedy.js";
import { field, offers } from "./fields.js";
import { call } from "./live.js";
import { carryOut, wishOf } from "./wish.js";

/** @import * as api from "./api.js" */
/** @import {Field, Offers} from "./fields.js" */
/** @import {Control} from "./remedy.js" */
/** @import {Answers, Problem} from "./live.js" */

/**
 * @typedef {object} Action
 * @property {string} verb
 * @property {string} object
 * @property {keyof Answers} method
 * @property {Field[]} fields
 * @property {(form: Form, offered?: Offers) => {subject?: string, request: object}[]} requests empty while the form is not complete
 * @property {string} [hint] says what is missing then
 * @property {string} [about] explains the verb
 * @property {string} [text] of the button that opens the dialog, in place of the verb
 * @property {string} [name] of that button, for screen readers
 * @property {(request: any) => Promise<{request?: object, problem?: Problem}>} [prepare] completes a request before its dry run
 * @property {string} [done] stays on show after a success that has no other sign
 * @property {boolean} [isManual] the dry run waits for a button
 * @property {(answer: any) => Proposal | "" | undefined} [proposal]
 * @property {boolean} [isPreviewFirst] the fields are only options, and follow the preview
 * @property {(answer: any) => unknown} [present] draws the answer to a dry run
 * @property {(answer: any) => boolean[]} [outcomes] if one request covers several VMs, whether each is possible
 */

/**
 * @typedef {Record<string, any>} Form by field: a boolean for a checkbox, otherwise a text
 * @typedef {{values: Record<string, string>, note: string}} Proposal values that are put into the form, and need another dry run
 * @typedef {{plan?: api.Plan, report?: api.CompatibilityReport, notes?: string[], effects?: string[], preview?: string}} Foresight
 * @typedef {{subject?: string, request: object, key: string, answer?: Foresight, problem?: Problem, isDone?: boolean,
 *   isIncomplete?: boolean}} Change
 */

const TYPING_MILLIS = 250;
const OUTDATED = "preview_outdated";
const REASON = { name: "reason", label: "Reason (recorded in the event history)" };

const newKey = () => crypto.getRandomValues(new Uint32Array(4)).join("-");

const dialog = /** @type {HTMLDialogElement} */ (document.querySelector("dialog"));

// A remedy in a dialog may lead to another view.
addEventListener("hashchange", () => dialog.close());

/**
 * The fields that stand for the options of an action.
 * @type {Record<string, string | undefined>}
 */
const FIELDS = { force: "force", immovable: "immovable", leave_others: "leaveOthers", type: "kind", adopt: "takeOver", protection: "care" };
/** @type {Record<string, string | undefined>} */
const CHOICES = { "shut-down": "ShutDown", "monitor-only": "Watched", "migration-only": "Moved" };

/** @type {(answer: Foresight, own: Control) => unknown} */
function foreseen({ plan, report, notes = [], effects = [] }, own) {
  const obstacles = [
    ...(plan?.blocked ?? []).map((each) => [each.vm, plain(each.reason), remedy(stepsOr(each.obstacle?.remedySteps, each.remedy), own)]),
    ...(report?.objections ?? []).map((each) => [each.vm, `${words(each.severity)}: ${plain(each.text)}`, each.remedy]),
  ];
  const moves = plan?.moves ?? [];
  return [
    obstacles.length
      ? html`<div class="refusal">${table("Blocked migrations", ["Cannot migrate", "Reason", "To do"], obstacles)}</div>`
      : nothing,
    moves.length
      ? table(
          "Planned migrations",
          ["VM", "Type", "Destination", "Memory", "Reason"],
          moves.map((move) => [move.vm, words(move.kind), move.target || "chosen by Windows", size(move.memory), move.reason]),
        )
      : nothing,
    [...(plan ? effects : notes), ...(plan ? notes : effects)].map((note) => html`<p>${plain(note)}</p>`),
    moves.length + obstacles.length + (plan ? 0 : effects.length)
      ? nothing
      : html`<p>${plan ? "No VM would be migrated." : "No problems found."}</p>`,
  ];
}

/**
 * One VM's line of a dialog for several.
 * @param {Change} change
 */
function inShort({ answer = {}, problem, isDone }) {
  if (problem) return refusal(problem);
  if (isDone) return "Done.";
  const moves = (answer.plan?.moves ?? []).map((move) => `migrates to ${move.target}`);
  const doubts = [
    ...(answer.plan?.blocked ?? []).map((each) => each.reason),
    ...(answer.report?.objections ?? []).map((each) => each.text),
  ];
  return [...moves, ...doubts, ...(answer.effects ?? []), ...(answer.notes ?? [])].join("; ") || "No problems found.";
}

/** @type {(changes: Change[], present: (answer: Foresight | undefined) => unknown, own: Control) => unknown} */
function preview(changes, present, own) {
  const known = changes.filter((change) => change.answer || change.problem);
  const waiting = known.length < changes.length ? html`<p class="muted">Checking…</p>` : nothing;
  if (changes.length === 1) return known.length ? (known[0].problem ? refusal(known[0].problem, own) : present(known[0].answer)) : waiting;
  return [
    table(
      "Each VM",
      ["VM", "Outcome"],
      known.map((change) => [change.subject, inShort(change)]),
    ),
    waiting,
  ];
}

/**
 * Opens the dialog for an action.
 * @param {Action} action
 */
export function ask(action) {
  const { verb, object, method, requests, fields, about, prepare, isManual, proposal } = action;
  const { hint = "Fill in the form.", present = (answer) => foreseen(answer, asFields), outcomes = () => [true] } = action;
  const holder = document.createElement("div");
  /** @type {Change[]} */
  let changes = [];
  /** @type {Offers | undefined} */
  let offered;
  let isBusy = false;
  // The digest of the one preview of several VMs, and whether the cluster has just refused a preview as outdated.
  let together = "";
  let wasOutdated = false;
  /** @type {number | undefined} */
  let typing;

  const inputs = () => /** @type {HTMLInputElement[]} */ ([...holder.querySelectorAll("[name]")]);

  /** @type {() => Form} */
  const values = () => Object.fromEntries(inputs().map((input) => [input.name, input.type === "checkbox" ? input.checked : input.value]));

  /**
   * Calls for one change after the other. An edit or closing the dialog leaves the rest undone.
   * @type {(some: Change[], act: (change: Change) => Promise<void>) => Promise<void>}
   */
  async function inTurn(some, act) {
    const shown = changes;
    isBusy = true;
    draw();
    for (const change of some) {
      await act(change);
      if (changes !== shown || !dialog.open || !holder.isConnected) return;
      draw();
    }
    isBusy = false;
    draw();
  }

  /** @param {{target: HTMLInputElement}} [event] */
  function edited(event) {
    if (event?.target.name === "reason") return;
    wasOutdated = false;
    if (!isManual) return check(event ? TYPING_MILLIS : 0);
    changes = [];
    isBusy = false;
    draw();
  }

  /**
   * To repeat the request with an option is to change a field of this form.
   * @type {Control}
   */
  function asFields({ kind, options }) {
    if (kind !== "repeat" || options.length !== 1) return nothing;
    const [{ key: option, value }] = options;
    const meant = fields.find(({ name }) => name === FIELDS[option]);
    if (!meant) return nothing;
    /** @type {(text: string, change: Partial<HTMLInputElement>) => unknown} */
    const offer = (text, change) => html`<button type="button" @click=${() => fill(meant.name, change)}>${text}</button> `;
    if (!meant.choices) return offer(meant.label, { checked: true });
    const choices = meant.choices.filter(([key]) => (value ? key === (CHOICES[value] ?? sentence(value)) : key));
    return choices.map(([key, text]) => offer(text, { value: key }));
  }

  /** @type {(name: string, change: Partial<HTMLInputElement>) => void} */
  function fill(name, change) {
    inputs()
      .filter((input) => input.name === name)
      .forEach((input) => Object.assign(input, change));
    edited();
  }

  /** @param {Change} change */
  function propose(change) {
    const proposed = change.answer && changes.includes(change) && proposal?.(change.answer);
    if (!proposed) return;
    for (const input of inputs().filter(({ name }) => name in proposed.values)) input.value = proposed.values[input.name];
    Object.assign(change, { isIncomplete: true, answer: { ...change.answer, notes: [proposed.note] } });
  }

  /** @param {number} afterMillis */
  function check(afterMillis) {
    // A repeated submission keeps its key, so that a lost answer cannot start a second operation.
    changes = requests(values(), offered).map((change) => ({ ...change, key: newKey() }));
    draw();
    clearTimeout(typing);
    /** @param {Change} change */
    const dryRun = async (change) => {
      Object.assign(change, await prepare?.(change.request));
      if (!change.problem) Object.assign(change, await call(method, { ...change.request, context: { dryRun: true } }));
      propose(change);
    };
    typing = setTimeout(async () => {
      if (!wish()) return inTurn(changes, dryRun);
      const shown = changes;
      const { preview = "", problem } = await atOnce({ dryRun: true }, newKey(), Object.assign);
      if (changes !== shown) return;
      together = preview;
      if (problem) changes.forEach((change) => Object.assign(change, { answer: undefined, problem }));
      draw();
    }, afterMillis);
  }

  const wish = () =>
    prepare
      ? undefined
      : wishOf(
          method,
          changes.map(({ request }) => request),
        );

  /**
   * Makes one request for all changes, and draws their outcomes as they come.
   * @type {(context: object, key: string, take: (change: Change, outcome: {answer?: object, problem?: Problem}) => void) =>
   *   Promise<{preview?: string, problem?: Problem}>}
   */
  async function atOnce(context, key, take) {
    const shown = changes;
    const all = wish();
    isBusy = true;
    draw();
    const goesOn = () => {
      if (changes === shown && holder.isConnected) draw();
      return changes === shown && dialog.open && holder.isConnected;
    };
    const end = all ? await carryOut(all, context, key, (index, outcome) => take(shown[index], outcome), goesOn) : {};
    if (changes === shown) isBusy = false;
    return end;
  }

  /** @param {Change} change */
  const isReady = (change) => change.answer && !change.isDone && !change.isIncomplete;

  /** @param {SubmitEvent} event */
  async function submit(event) {
    event.preventDefault();
    const submitted = changes.filter(isReady);
    const { reason } = values();
    if (wish()) {
      const { problem } = await atOnce({ reason, confirmedPreview: together }, changes[0].key, (change, { problem }) =>
        Object.assign(change, { answer: problem ? undefined : change.answer, problem, isDone: !problem }),
      );
      if (problem) submitted.filter((change) => !change.isDone).forEach((change) => Object.assign(change, { problem }));
      draw();
    } else {
      await inTurn(submitted, async (change) => {
        const context = { reason, confirmedPreview: change.answer?.preview };
        const { problem } = await call(method, { ...change.request, context }, change.key);
        Object.assign(change, { problem, isDone: !problem });
      });
    }
    wasOutdated = submitted.some((change) => change.problem?.code === OUTDATED);
    if (wasOutdated) return check(0);
    if (holder.isConnected && submitted.every((change) => change.isDone) && !action.done) dialog.close();
  }

  /**
   * Until a manual check has passed, the form has no button that Enter would press.
   * @param {KeyboardEvent} event
   */
  function checkOnEnter(event) {
    if (!isManual || event.key !== "Enter" || !(event.target instanceof HTMLInputElement) || isBusy || changes.some(isReady)) return;
    event.preventDefault();
    check(0);
  }

  function draw() {
    const all = changes.flatMap((change) => (isReady(change) ? outcomes(change.answer) : false));
    const count = all.filter(Boolean).length;
    const hasMany = fields.length > 5 || action.isPreviewFirst;
    const parts = [
      html`<div class="fields ${hasMany ? "many" : ""}">${[...fields, REASON].map((each) => field(each, offered))}</div>`,
      html`
        <section class="preview" aria-live="polite" aria-labelledby="preview" tabindex="0">
          <h3 id="preview">Preview</h3>
          ${wasOutdated ? html`<p class="refusal" role="alert">Nothing was changed, because the cluster has changed since the preview. This is the new one.</p>` : nothing}
          ${action.done && changes[0]?.isDone ? html`<p role="status">${action.done}</p>` : changes.length ? preview(changes, present, asFields) : html`<p class="muted">${hint}</p>`}
        </section>`,
    ];
    render(
      html`
      <form class=${action.isPreviewFirst ? "preview-first" : ""} @input=${edited} @submit=${submit} @keydown=${checkOnEnter}>
        <h2 id="dialog-title">${sentence(verb)} ${object}</h2>
        ${about ? html`<p class="muted">${about}</p>` : nothing}
        ${action.isPreviewFirst ? parts.reverse() : parts}
        <div class="buttons">
          <button type="button" @click=${() => dialog.close()}>Close</button>
          ${isManual ? html`<button type="button" ?disabled=${isBusy} @click=${() => check(0)}>Check</button>` : nothing}
          <button class="primary" ?disabled=${isBusy || count === 0}>${verb}${!isBusy && count && count < all.length ? ` ${count} of ${all.length}` : ""}</button>
        </div>
      </form>`,
      holder,
    );
  }

  draw();
  dialog.replaceChildren(holder);
  if (!dialog.open) dialog.showModal();
  edited();
  offers(fields).then((names) => {
    offered = names;
    if (isManual) draw();
    else if (names) edited();
  });
}
