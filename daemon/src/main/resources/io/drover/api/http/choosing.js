// Lets a person choose several rows of a table, to act on all of them.
import { html, nothing } from "./lit-html.js";
import { redraw } from "./live.js";

/**
 * Returns the choice of one table. `labelOf` names its items, and `keyOf` tells them apart.
 * @template Item
 * @param {(item: Item) => string} labelOf
 * @param {(item: Item) => string} [keyOf]
 */
export function choice(labelOf, keyOf = labelOf) {
  const keys = new Set();

  /** @type {(items: Item[], isChosen: boolean) => void} */
  function choose(items, isChosen) {
    items.forEach((item) => (isChosen ? keys.add(keyOf(item)) : keys.delete(keyOf(item))));
    redraw();
  }

  return {
    /** @param {Item} item */
    box: (item) => html`<input type="checkbox" aria-label="Select ${labelOf(item)}" .checked=${keys.has(keyOf(item))}
      @change=${(/** @type {{target: HTMLInputElement}} */ { target }) => choose([item], target.checked)}>`,

    /**
     * Draws the buttons for the chosen ones among these items. What a filter hides is never acted on.
     * @type {(items: Item[], buttons: (chosen: Item[]) => unknown) => unknown}
     */
    bar(items, buttons) {
      const chosen = items.filter((item) => keys.has(keyOf(item)));
      const isAll = chosen.length === items.length;
      if (items.length === 0) return nothing;
      return html`
        <div class="chosen">
          <label><input type="checkbox" .checked=${isAll} @change=${() => choose(items, !isAll)}> Select all</label>
          ${chosen.length ? html`<div class="buttons"><b>${chosen.length} selected</b> ${buttons(chosen)}</div>` : nothing}
        </div>`;
    },
  };
}
