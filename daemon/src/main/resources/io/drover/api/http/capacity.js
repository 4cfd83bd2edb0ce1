// How many hosts may fail, and what the worst failures would do.
import { html, nothing } from "./lit-html.js";
import { badge, counted, section, size, some, table, whenLoaded } from "./format.js";
import { load } from "./live.js";

/** The cluster tries many failures for each answer. */
const RELOAD_MILLIS = 10_000;

function row(what, { homeless, homelessMemory, memoryFree }, keepsQuorum, barred = []) {
  const troubles = [
    keepsQuorum ? "" : "too few voters are left",
    homeless.length ? `no room for ${some(homeless)} (${size(homelessMemory)})` : "",
    barred.length ? `no host may run ${some(barred)}` : "",
  ].filter(Boolean);
  return [what, troubles.length ? badge("no", "warn") : badge("yes", "good"), size(memoryFree), troubles.join("; ")];
}

const HEADS = ["Loss of", "All VMs run again", "Memory left", "Why not"];

/** These VMs stay down with their own host, whichever that is, so they belong to no row. */
const bound = ([loss]) =>
  loss?.barred.length
    ? html`<p>${some(loss.barred, loss.barred.length, 8)} could run on no other host, and ${loss.barred.length === 1 ? "is" : "are"} left out here.</p>`
    : nothing;

export const capacity = () =>
  whenLoaded(
    load("GetCapacity", {}, { reloadMillis: RELOAD_MILLIS }),
    ({ tolerated, toleratedByRoom, toleratedByQuorum, spareHosts, worst, places }) => [
      section(
        "tolerated",
        ["No host may fail", "Any one host may fail"][tolerated] ?? `Any ${tolerated} hosts may fail`,
        nothing,
        html`<p>The memory is enough for the loss of ${counted(toleratedByRoom, "host")}, and the votes for that of ${toleratedByQuorum}.
        ${spareHosts ? `Room for ${counted(spareHosts, "host")} is kept free.` : html`To keep room free, set <a href="#settings">spare hosts</a>.`}</p>
        ${bound(worst)}`,
      ),
      section(
        "losses",
        "The worst failures",
        nothing,
        table("Failures", HEADS, [
          ...worst.map((loss) => row(loss.nodes.join(", "), loss, loss.nodes.length <= toleratedByQuorum)),
          ...places.map(({ place, loss, keepsQuorum }) => row(place, loss, keepsQuorum, loss.barred)),
        ]),
      ),
    ],
  );
