// The fields of a dialog's form.
import { html, nothing } from "./lit-html.js";
import { sentence } from "./format.js";
import { call } from "./live.js";

/** The cluster's limit for a text. */
const TEXT_MAX = 2000;

/** A list offers this many names, and takes any other that is typed. */
const OFFERED_MAX = 2000;

export const namesIn = (text) =>
  text
    .split(",")
    .map((name) => name.trim())
    .filter(Boolean);

/** Resolves to the names that the lists among these fields offer, by kind. */
export async function offers(fields) {
  if (!fields.some((each) => each.listOf)) return {};
  const { answer } = await call("GetStatus", { pageSize: OFFERED_MAX });
  return { nodes: answer?.nodes.map((node) => node.name), VMs: answer?.vms.map((vm) => vm.name) };
}

function addToList({ target }) {
  const input = target.parentElement.querySelector("input");
  input.value = [...new Set([...namesIn(input.value), target.value])].join(", ");
  target.value = "";
}

function control({ name, label, type = "text", choices, listOf, value = "", hint, placeholder }, offered) {
  const id = "field-" + name;
  const described = hint ? id + "-hint" : nothing;
  if (choices) {
    const options = choices.map(([key, text]) => html`<option value=${key} ?selected=${key === value}>${text}</option>`);
    return html`<select id=${id} name=${name} aria-describedby=${described}>${options}</select>`;
  }
  const input = html`<input id=${id} name=${name} type=${type} value=${value} placeholder=${placeholder ?? nothing}
    maxlength=${listOf ? nothing : TEXT_MAX} autocomplete="off" aria-describedby=${described}>`;
  if (!listOf) return input;
  return html`<div class="list">${input}
    <select aria-label="Add to ${label}" @input=${addToList}>
      <option value="">Add…</option>${(offered[listOf] ?? []).map((each) => html`<option>${each}</option>`)}
    </select>
  </div>`;
}

/** Draws a field. `choices` are pairs of a value and its text; `listOf` is "nodes" or "VMs". */
export const field = (each, offered) => html`
  <div class="field ${each.type ?? ""}">
    <label for="field-${each.name}">${each.label}</label> ${control(each, offered)}
    ${each.hint ? html`<small id="field-${each.name}-hint">${sentence(each.hint)}</small>` : nothing}
  </div>`;

/** Returns the field for a setting as the cluster describes it. Without a value, it is left as it is. */
export function ofSetting({ name, meaning, choices, listOf }, value) {
  const isOpen = value === undefined;
  const pairs = choices.map((word) => [word, word]);
  return {
    name,
    label: name,
    hint: choices.length || listOf ? meaning.replace(/;[^;]*$/, "") : meaning,
    value: value ?? "",
    placeholder: isOpen ? "as it is" : undefined,
    listOf,
    choices: choices.length ? [...(isOpen ? [["", "as it is"]] : []), ...pairs] : undefined,
  };
}
