// How many hosts may fail, and what the worst failures would do.
import { html, nothing } from "./lit-html.js";
import { badge, counted, section, size, table, whenLoaded } from "./format.js";
import { load } from "./live.js";

/** The cluster tries many failures for each answer. */
const RELOAD_MILLIS = 10_000;
const NAMES_MAX = 5;

const some = (names) => names.slice(0, NAMES_MAX).join(", ") + (names.length > NAMES_MAX ? ` and ${names.length - NAMES_MAX} more` : "");

function row(what, { homeless, homelessMemory, barred, memoryFree }, keepsQuorum) {
  const troubles = [
    keepsQuorum ? "" : "too few voters are left",
    homeless.length ? `no room for ${some(homeless)} (${size(homelessMemory)})` : "",
    barred.length ? `no host may run ${some(barred)}` : "",
  ].filter(Boolean);
  return [what, troubles.length ? badge("no", "warn") : badge("yes", "good"), size(memoryFree), troubles.join("; ")];
}

const HEADS = ["Loss of", "All VMs run again", "Memory left", "Why not"];

export const capacity = () =>
  whenLoaded(load("GetCapacity", {}, "", RELOAD_MILLIS), ({ tolerated, toleratedByRoom, toleratedByQuorum, spareHosts, worst, places }) => [
    section(
      "tolerated",
      ["No host may fail", "Any one host may fail"][tolerated] ?? `Any ${tolerated} hosts may fail`,
      nothing,
      html`<p>The memory is enough for the loss of ${counted(toleratedByRoom, "host")}, and the votes for that of ${toleratedByQuorum}.
        ${spareHosts ? `Room for ${counted(spareHosts, "host")} is kept free.` : html`To keep room free, set <a href="#settings">placement.spareHosts</a>.`}</p>`,
    ),
    section(
      "losses",
      "The worst failures",
      nothing,
      table("Failures", HEADS, [
        ...worst.map((loss) => row(loss.nodes.join(", "), loss, loss.nodes.length <= toleratedByQuorum)),
        ...places.map(({ place, loss, keepsQuorum }) => row(place, loss, keepsQuorum)),
      ]),
    ),
  ]);
