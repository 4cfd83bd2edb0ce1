// What a person can read on the page without unfolding anything.
import { page } from "./driver.js";

/** Fewer words are a label or a figure, which rows may share. */
const SENTENCE_WORDS = 5;

/** Runs in the browser. Returns the visible text of each block, such as a paragraph. */
function visibleTexts() {
  const texts = new Map();
  const walker = document.createTreeWalker(document.querySelector("main"), NodeFilter.SHOW_TEXT);
  while (walker.nextNode()) {
    let block = walker.currentNode.parentElement;
    if (!block.checkVisibility() || block.matches("details:not([open])")) continue;
    // Each row of a table is read by itself, so it may repeat another.
    if (block.closest("tbody")) continue;
    while (getComputedStyle(block).display === "inline") block = block.parentElement;
    texts.set(block, (texts.get(block) ?? "") + walker.currentNode.data);
  }
  return [...texts.values()];
}

const isSentence = (text) => text.split(" ").filter((word) => /\p{L}/u.test(word)).length >= SENTENCE_WORDS;

/** Returns the sentences that stand twice, also as a part of a longer one. */
export async function repeatedSentences() {
  const sentences = (await page.evaluate(visibleTexts))
    .flatMap((text) => text.toLowerCase().split(/[.:;·](?:\s|$)/))
    .map((text) => text.replace(/[\s,()]+/g, " ").trim())
    .filter(isSentence);
  return [...new Set(sentences)].filter((one) => sentences.filter((other) => ` ${other} `.includes(` ${one} `)).length > 1);
}

/** Whether the whole of an element is in sight without scrolling. */
export const isOnFirstScreen = (locator) =>
  locator.first().evaluate((element) => {
    const { top, bottom, right } = element.getBoundingClientRect();
    return element.checkVisibility() && top >= 0 && bottom <= innerHeight && right <= innerWidth;
  });

/** Returns the names in the first column of a table that take more than one line. */
export const wrappedNames = () =>
  page
    .locator("td:first-child a")
    .evaluateAll((all) =>
      all.filter((name) => name.offsetHeight > 1.5 * parseFloat(getComputedStyle(name).lineHeight)).map((name) => name.textContent),
    );

/** Returns the names in the hosts' cards that are cut short. */
export const cutNames = () =>
  page.locator(".vm b").evaluateAll((all) => all.filter((name) => name.scrollWidth > name.clientWidth).map((name) => name.textContent));
