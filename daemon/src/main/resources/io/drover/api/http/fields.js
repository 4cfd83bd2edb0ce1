// The fields of a dialog's form.
import { html, nothing } from "./lit-html.js";
import { PROTECTION_LEVELS, byName, plain, sentence } from "./format.js";
import { call } from "./live.js";

/** @import * as api from "./api.js" */

/**
 * @typedef {object} Field
 * @property {string} name
 * @property {string} label
 * @property {string} [type] that of an input, or "textarea"
 * @property {string | boolean} [value]
 * @property {string} [hint]
 * @property {string} [placeholder]
 * @property {string[][]} [choices] pairs of a value and its text
 * @property {string} [listOf] takes several names of "nodes" or "VMs", and offers them
 * @property {string} [oneOf] takes one such name
 */

/** @typedef {{names: Record<string, string[]>, startAfter: Map<string, string[]>}} Offers */

/** The cluster's limit for a text. */
const TEXT_MAX = 2000;

/** A list offers this many names, and takes any other that is typed. */
const OFFERED_MAX = 2000;

/**
 * A name that has a comma stands in quotation marks, which no name has.
 * @param {string} text
 */
export const namesIn = (text) =>
  [...text.matchAll(/ *"([^"]*)" *|[^,]+/g)].map(([whole, quoted]) => (quoted ?? whole).trim()).filter(Boolean);

/** @param {string[]} names */
export const listed = (names) => [...new Set(names)].map((name) => (name.includes(",") ? `"${name}"` : name)).join(", ");

/**
 * Resolves to the names that the lists among these fields offer, by kind, and to each VM's start order.
 * @type {(fields: Field[]) => Promise<Offers | undefined>}
 */
export async function offers(fields) {
  if (!fields.some((each) => each.listOf || each.oneOf)) return undefined;
  const { answer = { nodes: [], vms: [] } } = await call("GetStatus", { pageSize: OFFERED_MAX });
  /** @param {{name: string}[]} items */
  const names = (items) => items.map((item) => item.name).sort(byName);
  return {
    names: { nodes: names(answer.nodes.filter((node) => !node.witness)), VMs: names(answer.vms) },
    startAfter: new Map(answer.vms.map((vm) => [vm.name.toLowerCase(), vm.spec.startAfter])),
  };
}

/** @param {{target: HTMLSelectElement}} event */
function addToList({ target }) {
  const input = /** @type {HTMLInputElement} */ (target.previousElementSibling);
  input.value = listed([...namesIn(input.value), target.value]);
  target.value = "";
}

/** @type {(field: Field, offered?: Offers) => unknown} */
function control({ name, label, type = "text", choices, listOf, oneOf, value = "", hint, placeholder }, offered) {
  const id = "field-" + name;
  const described = hint ? id + "-hint" : nothing;
  if (choices) {
    const options = choices.map(([key, text]) => html`<option value=${key} ?selected=${key === value}>${text}</option>`);
    return html`<select id=${id} name=${name} aria-describedby=${described}>${options}</select>`;
  }
  if (type === "textarea")
    return html`<textarea id=${id} name=${name} rows="1" placeholder=${placeholder ?? nothing} .value=${value}></textarea>`;
  const input = html`<input id=${id} name=${name} type=${type} value=${type === "checkbox" ? nothing : value} ?checked=${value === true} placeholder=${placeholder ?? nothing}
    maxlength=${listOf ? nothing : TEXT_MAX} autocomplete=${type === "password" ? "new-password" : "off"} aria-describedby=${described}
    list=${oneOf ? id + "-names" : nothing}>`;
  if (oneOf)
    return html`${input}<datalist id="${id}-names">${(offered?.names[oneOf] ?? []).map((each) => html`<option value=${each}></option>`)}</datalist>`;
  if (!listOf) return input;
  return html`<div class="list">${input}
    <select aria-label="Add to ${label}" @input=${addToList}>
      <option value="">Add…</option>${(offered?.names[listOf] ?? []).map((each) => html`<option>${each}</option>`)}
    </select>
  </div>`;
}

/** @type {(field: Field, offered?: Offers) => unknown} */
export const field = (each, offered) => html`
  <div class="field ${each.type ?? ""}">
    <label for="field-${each.name}">${each.label}</label> ${control(each, offered)}
    ${each.hint ? html`<small id="field-${each.name}-hint">${sentence(each.hint)}</small>` : nothing}
  </div>`;

/**
 * Words one of a setting's choices.
 * @param {string} word
 */
export const choiceText = (word) => ({ true: "Yes", false: "No" })[word] ?? sentence(word.replaceAll("-", " "));

/**
 * Returns what a setting means. A form shows the choices and lists by itself.
 * @param {api.Setting} setting
 */
export const meaningOf = ({ meaning, choices, listOf }) =>
  sentence(plain(choices.length || listOf ? meaning.replace(/;[^;]*$/, "") : meaning));

/**
 * Returns the field for a setting as the cluster describes it. Without a value, it is left as it is.
 * @type {(setting: api.Setting, value?: string) => Field}
 */
export function ofSetting(setting, value) {
  const { name, label, choices, listOf } = setting;
  const isOpen = value === undefined;
  const pairs = choices.map((word) => [word, choiceText((name === "care" && PROTECTION_LEVELS[sentence(word)]) || word)]);
  return {
    name,
    label: label || name,
    hint: meaningOf(setting),
    value: value ?? "",
    placeholder: isOpen ? "unchanged" : undefined,
    listOf,
    choices: choices.length ? [...(isOpen ? [["", "unchanged"]] : []), ...pairs] : undefined,
  };
}
