// Draws what to do about a problem or a refusal: each step's text, and then the control or the command for its action.
import { html, nothing } from "./lit-html.js";
import { plain, sentence } from "./format.js";

/** @import * as api from "./api.js" */
/** @import {Problem, Result} from "./live.js" */
/** @typedef {(action: api.RemedyAction) => unknown} Control draws `nothing` if the page cannot do that for this visitor */

/** @type {Control} */
let usual = () => nothing;

/**
 * The controls open dialogs, which draw remedies in turn. They are handed in, so that no script imports itself.
 * @param {Control} control
 */
export function setControl(control) {
  usual = control;
}

/** @type {(action: api.RemedyAction, own?: Control) => unknown} */
function controlOrCommand(action, own) {
  const control = [own?.(action) ?? nothing, usual(action)].find((each) => each !== nothing);
  return control ?? html`<code>${action.command}</code>`;
}

/**
 * Draws steps as one sentence. `own` has the controls that only the place of the remedy can offer.
 * @type {(steps?: api.RemedyStep[], own?: Control) => unknown}
 */
export function remedy(steps = [], own = undefined) {
  if (steps.length === 0) return nothing;
  const parts = steps.map(({ text, action }, at) => {
    const clause = plain(at ? text : sentence(text));
    const end = at + 1 < steps.length ? "; " : action ? "" : ".";
    return html`${clause}${text && action ? ": " : ""}${action ? controlOrCommand(action, own) : nothing}${end}`;
  });
  return html`<span class="remedy">${parts}</span>`;
}

/**
 * Draws only the buttons and links of a remedy.
 * @param {api.RemedyStep[]} steps
 */
export const controlsOf = (steps) => steps.map(({ action }) => (action ? usual(action) : nothing));

/** @type {(steps?: api.RemedyStep[], own?: Control) => unknown} */
export const toDo = (steps, own) => (steps?.length ? html`<p><b>To do:</b> ${remedy(steps, own)}</p>` : nothing);

/**
 * An agent of release 0.7, and the page itself, send a remedy only as a text.
 * @type {(steps: api.RemedyStep[] | undefined, ...texts: string[]) => api.RemedyStep[]}
 */
export const stepsOr = (steps, ...texts) => (steps?.length ? steps : texts.filter(Boolean).map((text) => ({ text, later: false })));

/** @type {(problem: Problem, own?: Control) => unknown} */
export const refusal = (problem, own) => html`
  <div class="refusal">
    <p><strong>${sentence(plain(problem.what))}:</strong> ${plain(problem.why)}</p>
    ${toDo(stepsOr(problem.remedySteps, ...problem.remedies), own)}
  </div>`;

/**
 * Draws the result of a query once it is there.
 * @type {<Answer>(result: Partial<Result<Answer>>, draw: (answer: Answer) => unknown) => unknown}
 */
export const whenLoaded = ({ answer, problem }, draw) =>
  answer ? draw(answer) : problem ? refusal(problem) : html`<p class="muted">Loading…</p>`;
