// Asks before a change. The button works only once a dry run of exactly this request has been shown.
import { html, nothing, render } from "./lit-html.js";
import { refusal, sentence, size, table, words } from "./format.js";
import { call } from "./live.js";

const TYPING_MILLIS = 250;

const dialog = document.querySelector("dialog");

function field({ name, label, type = "text", choices, value = "" }) {
  const input = choices
    ? html`<select name=${name}>${Object.entries(choices).map(([key, text]) => html`<option value=${key}>${text}</option>`)}</select>`
    : html`<input name=${name} type=${type} value=${value} autocomplete="off">`;
  return html`<label class=${type}><span>${label}</span>${input}</label>`;
}

function foreseen({ plan, report, notes = [], effects = [] }) {
  const obstacles = [
    ...(plan?.blocked ?? []).map((each) => ({ what: `${each.vm} cannot move`, why: each.reason, remedy: each.remedy })),
    ...(report?.objections ?? []).map((each) => ({
      what: `${words(each.severity)} about ${each.vm}`,
      why: each.text,
      remedy: each.remedy,
    })),
  ];
  const moves = plan?.moves ?? [];
  return [
    obstacles.map((each) => refusal({ ...each, remedies: each.remedy ? [each.remedy] : [] })),
    moves.length
      ? table(
          "Planned moves",
          ["VM", "How", "To", "Memory", "Why"],
          moves.map((move) => [move.vm, words(move.kind), move.target, size(move.memory), move.reason]),
        )
      : nothing,
    [...effects, ...notes].map((note) => html`<p>${note}</p>`),
    moves.length + obstacles.length ? nothing : html`<p>${plan ? "No VM would move." : "Nothing stands in the way."}</p>`,
  ];
}

/** Opens the dialog for an action. `request` turns the form's values into the request of `method`. */
export function ask({ verb, object, method, request, fields }) {
  const holder = document.createElement("div");
  let shown = {};
  let checked;
  let edits = 0;
  let typing;

  const values = () =>
    Object.fromEntries(
      [...holder.querySelectorAll("[name]")].map((input) => [input.name, input.type === "checkbox" ? input.checked : input.value]),
    );

  async function dryRun() {
    const edit = edits;
    const planned = request(values());
    const result = await call(method, { ...planned, context: { dryRun: true } });
    if (edit !== edits) return;
    // A repeated submission keeps its key, so that a lost answer cannot start a second operation.
    checked = result.answer && { request: planned, key: crypto.getRandomValues(new Uint32Array(4)).join("-") };
    draw(result);
  }

  function edited(event) {
    if (event.target.name === "reason") return;
    edits++;
    checked = undefined;
    draw({});
    clearTimeout(typing);
    typing = setTimeout(dryRun, TYPING_MILLIS);
  }

  async function submit(event) {
    event.preventDefault();
    const submitted = checked;
    const edit = edits;
    checked = undefined;
    draw(shown);
    const result = await call(method, { ...submitted.request, context: { reason: values().reason } }, submitted.key);
    if (edit === edits) checked = submitted;
    if (result.problem) draw(result);
    else if (holder.isConnected) dialog.close();
  }

  function draw(result) {
    shown = result;
    render(
      html`
      <form @input=${edited} @submit=${submit}>
        <h2 id="dialog-title">${sentence(verb)} ${object}</h2>
        ${[...fields, { name: "reason", label: "Reason, kept in the events" }].map(field)}
        <section class="preview" aria-live="polite" aria-labelledby="preview">
          <h3 id="preview">What would happen</h3>
          ${shown.answer ? foreseen(shown.answer) : shown.problem ? refusal(shown.problem) : html`<p class="muted">Asking the cluster</p>`}
        </section>
        <div class="buttons">
          <button type="button" @click=${() => dialog.close()}>Close</button>
          <button class="primary" ?disabled=${!checked}>${verb}</button>
        </div>
      </form>`,
      holder,
    );
  }

  draw({});
  dialog.replaceChildren(holder);
  dialog.showModal();
  dryRun();
}
