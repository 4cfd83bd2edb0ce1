// A Windows failover cluster: its nodes, storage, witness and networks, and what they allow.
import { html, nothing } from "./lit-html.js";
import { badge, isOut, sentence, size, table } from "./format.js";

/** @import {WindowsCluster as Cluster, WindowsClusterPart as Part, WindowsNodeLoss, WindowsRuling as Ruling} from "./api.js" */

/** @type {Record<string, string>} Any other state is a warning. */
const PART_MOODS = {
  online: "good",
  redirected: "good",
  healthy: "good",
  up: "good",
  running: "busy",
  waiting: "busy",
  "in backup": "busy",
  "in maintenance": "idle",
  "not configured": "idle",
  offline: "idle",
  ignored: "idle",
  "no access": "bad",
  "not online": "bad",
  inaccessible: "bad",
  "read-only": "bad",
};

/** @type {Record<string, string>} */
const ANSWER_MOODS = { yes: "good", no: "warn" };

/** A pool of a large cluster has hundreds of disks. */
const PARTS_LISTED = 4;

/** @param {string} state */
export const nodeMood = (state) => (state === "up" ? "good" : state === "draining" ? "busy" : isOut(state) ? "bad" : "warn");

/**
 * Lets a path wrap after a backslash.
 * @param {string} path
 */
const breakable = (path) => path.split(/(?<=\\)/).map((part) => html`${part}<wbr>`);

/** @param {Part} part */
function amount({ kind, usedBytes, totalBytes }) {
  if (!Number(totalBytes)) return nothing;
  return html`<br><small>${size(Math.max(0, totalBytes - usedBytes))} ${kind === "repair" || kind === "storage job" ? "left" : "free"} of ${size(totalBytes)}</small>`;
}

/** @param {Part} part */
const row = (part) => html`
  <li>
    <span>${breakable(part.name)} <small>${part.kind}</small>${amount(part)}</span>
    ${badge(part.state, PART_MOODS[part.state] ?? "warn")}
  </li>`;

/**
 * Draws the first parts of each kind and state, and counts the rest.
 * @param {string} label
 * @param {Part[]} parts
 */
function list(label, parts) {
  const alike = (/** @type {Part} */ part) => parts.filter(({ kind, state }) => kind === part.kind && state === part.state);
  const rows = parts.map((part) => {
    const all = alike(part);
    const place = all.indexOf(part);
    if (place < PARTS_LISTED || all.length === PARTS_LISTED + 1) return row(part);
    return place === PARTS_LISTED ? row({ ...part, name: `${all.length - PARTS_LISTED} more`, totalBytes: 0 }) : nothing;
  });
  return parts.length ? html`<ul class="parts" aria-label=${label}>${rows}</ul>` : nothing;
}

/**
 * @param {Cluster} cluster
 * @param {(host: string) => boolean} isUpdating
 */
export function windowsCluster({ name, nodes, volumes, others, notices }, isUpdating) {
  const node = (/** @type {Part} */ { name, host, state }) => html`
    <li>
      <span>${name} <small>${host ? (host.toLowerCase() === name.toLowerCase() ? nothing : host) : "no agent"}</small></span>
      ${badge(state, host && isUpdating(host) ? "busy" : nodeMood(state))}
    </li>`;
  const ofKinds = (/** @type {string[]} */ ...kinds) => others.filter(({ kind }) => kinds.includes(kind));
  return html`
    <section class="card windows" aria-label="Windows cluster ${name}">
      <h2>Windows cluster ${name}</h2>
      ${notices.map((notice) => html`<p class="muted notice">${sentence(notice)}.</p>`)}
      <ul class="parts" aria-label="Nodes">${nodes.map(node)}</ul>
      ${list("Quorum and networks", ofKinds("witness", "quorum", "network", "unused network", "interface"))}
      ${list("Cluster Shared Volumes", volumes)}
      ${list("Storage", ofKinds("virtual disk", "repair", "storage job", "pool", "pool disk", "volume"))}
      ${list("Other groups and signals", ofKinds("group", "signal"))}
      ${nodes.every(({ host }) => host) ? nothing : html`<p class="muted">No rolling update patches a node without an agent.</p>`}
    </section>`;
}

/** @param {Ruling} ruling */
const answer = ({ answer }) => badge(answer, ANSWER_MOODS[answer] ?? "idle");

/**
 * Draws an answer about a node with its reasons.
 * @param {Ruling | undefined} ruling
 */
export const withReasons = (ruling) => ruling && html`${answer(ruling)} ${ruling.reasons.join("; ")}`;

/** @param {WindowsNodeLoss[]} losses */
export const nodeLosses = (losses) =>
  table(
    "Failures of Windows nodes",
    ["Failure of", "All roles fail over", "Roles", "Memory", "Why not"],
    losses.map(({ node, roles, memory, failOver }) => [node, answer(failOver), roles, size(memory), failOver.reasons.join("; ")]),
  );
