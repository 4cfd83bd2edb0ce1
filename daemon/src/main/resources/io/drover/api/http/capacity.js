// How many hosts may fail, and what the worst failures would do.
import { html, nothing } from "./lit-html.js";
import { badge, counted, section, size, some, table, whenLoaded } from "./format.js";
import { load } from "./live.js";

/** The cluster tries many failures for each answer. */
const RELOAD_MILLIS = 10_000;

function row(what, { homeless, homelessMemory, memoryFree }, keepsQuorum, barred = []) {
  const troubles = [
    keepsQuorum ? "" : "quorum would be lost",
    homeless.length ? `not enough capacity for ${some(homeless)} (${size(homelessMemory)})` : "",
    barred.length ? `placement constraints allow no host for ${some(barred)}` : "",
  ].filter(Boolean);
  return [what, troubles.length ? badge("no", "warn") : badge("yes", "good"), size(memoryFree), troubles.join("; ")];
}

const HEADS = ["Failure of", "All VMs fail over", "Memory left", "Reason"];

/** These VMs stay down with their own host, whichever that is, so they belong to no row. */
const bound = ([loss]) =>
  loss?.barred.length
    ? html`<p>${some(loss.barred, loss.barred.length, 8)} cannot run on any other host, and ${loss.barred.length === 1 ? "is" : "are"} not counted here.</p>`
    : nothing;

const ofRoles = ({ windowsRoles, quorumUnneeded }) =>
  section(
    "of-roles",
    `Windows fails over ${counted(windowsRoles, "role")}`,
    nothing,
    html`<p>Windows uses its own quorum and placement. Drover does not check that the roles would fit on the remaining nodes.
      ${quorumUnneeded ? "No VM depends on Drover's quorum or spare capacity." : "The figures below leave the roles out."}</p>`,
  );

const ofOwnVms = ({ tolerated, toleratedByRoom, toleratedByQuorum, spareHosts, worst, places }) => [
  section(
    "tolerated",
    tolerated ? `The cluster tolerates ${counted(tolerated, "host failure")}` : "The cluster cannot tolerate a host failure",
    nothing,
    html`<p>There is enough memory for ${counted(toleratedByRoom, "host failure")}, and quorum survives ${counted(toleratedByQuorum, "failure")}.
        ${spareHosts ? `Capacity is reserved for ${counted(spareHosts, "host failure")}.` : html`To reserve capacity for failovers, set <a href="#settings">placement.spareHosts</a>.`}</p>
        ${bound(worst)}`,
  ),
  section(
    "losses",
    "Worst-case failures",
    nothing,
    table("Failures", HEADS, [
      ...worst.map((loss) => row(loss.nodes.join(", "), loss, loss.nodes.length <= toleratedByQuorum)),
      ...places.map(({ place, loss, keepsQuorum }) => row(place, loss, keepsQuorum, loss.barred)),
    ]),
  ),
];

export const capacity = () =>
  whenLoaded(load("GetCapacity", {}, { reloadMillis: RELOAD_MILLIS }), (answer) => [
    answer.windowsRoles || answer.quorumUnneeded ? ofRoles(answer) : nothing,
    answer.quorumUnneeded && !answer.spareHosts ? nothing : ofOwnVms(answer),
  ]);
