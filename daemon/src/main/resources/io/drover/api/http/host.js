// One host: its load, its VMs and roles, its checks and storage, what would keep VMs on it, and its events.
import { html, nothing } from "./lit-html.js";
import { address, badge, dateAndTime, duration, facts, pager, plain, section, size, table, time, vmLink, words } from "./format.js";
import { toDo, whenLoaded } from "./remedy.js";
import { load } from "./live.js";
import { evictionButtons } from "./eviction.js";
import { graphs } from "./graph.js";
import { hostButtons, roleState, roles, rolesOn, stateBadge, states, withoutRoles } from "./hosts.js";
import { vmTable } from "./vms.js";
import { eventTable } from "./timeline.js";
import { recovery, reversal } from "./replicas.js";
import { withReasons } from "./windows.js";
import * as actions from "./actions.js";

/** @import * as api from "./api.js" */
/** @import {Place, Snapshot} from "./live.js" */

const EVENTS_LISTED = 15;
const OBSTACLES_OF_A_KIND = 3;

/**
 * The status has only the first obstacles of each kind, and the dry run of a drain has all.
 * @param {api.NodeStatus} node
 */
function staying({ drain }) {
  const parts = drain?.obstacle?.parts ?? [];
  if (parts.length === 0) return nothing;
  const mayBeCut = parts.some(({ kind }) => parts.filter((other) => other.kind === kind).length >= OBSTACLES_OF_A_KIND);
  return section("staying", "VMs that block a drain", nothing, [
    table(
      "Blocked migrations",
      ["VM", "Reason"],
      parts.map(({ vm, why }) => [vmLink(vm), plain(why)]),
    ),
    mayBeCut
      ? html`<p class="muted">Up to ${OBSTACLES_OF_A_KIND} VMs are listed for each reason. The preview of a drain lists all.</p>`
      : nothing,
  ]);
}

/** @type {(snapshot: Snapshot, place: Place) => unknown} */
function ownVms(snapshot, place) {
  const status = { ...snapshot.status, vms: withoutRoles(snapshot.status) };
  return status.vms.length || snapshot.pages > 1
    ? section("guests", "VMs", nothing, [vmTable({ ...snapshot, status }, place, "node"), pager(snapshot, place)])
    : nothing;
}

/** @type {(snapshot: Snapshot, node: api.NodeStatus) => unknown} */
function roleTable({ status }, { name }) {
  const hosted = rolesOn(status, name);
  if (hosted.length === 0) return nothing;
  return section("roles", "Windows roles", nothing, [
    html`<p class="muted">Windows fails these roles over. To start or stop one, use Failover Cluster Manager.</p>`,
    table(
      "Roles of " + name,
      ["VM", "State", "Role"],
      hosted.map((role) => [role.monitored ? vmLink(role.name) : role.name, badge(...roleState(role, status.vms)), role.group]),
    ),
  ]);
}

/** @param {api.NodeWindowsStatus} windows */
const inWindows = ({ cluster, node, state, stateInCluster, trouble, refusal, canBeEmptied, mayGoDown }) => ({
  "Windows cluster": cluster,
  "Windows node": node && `${node}, ${stateInCluster || state}`,
  "No answer": plain(trouble),
  "Waits because": plain(refusal),
  "Can be emptied": withReasons(canBeEmptied),
  "May go down once drained": withReasons(mayGoDown),
});

/** @param {api.NodeStatus} node */
const checks = ({ name, probes, faults }) =>
  probes.length + faults.length === 0
    ? nothing
    : section(
        "checks",
        "Health checks",
        faults.length ? actions.clearFaults(name) : nothing,
        table(
          "Health checks of " + name,
          ["Check", "State", "Details"],
          [
            ...faults.map(({ probe, evidence }) => [probe, badge("fault", "bad"), plain(evidence)]),
            ...probes
              .filter((probe) => !faults.some((fault) => fault.probe === probe.name))
              .map((probe) => [probe.name, badge(probe.level), plain(probe.evidence)]),
          ],
        ),
      );

/** @type {Partial<Record<api.ShareState, string>>} */
const SHARE_MOODS = { Reached: "good", Missing: "bad", Hung: "bad" };

/** @param {api.NodeStatus} node */
const storage = ({ name, shares }) =>
  shares.length === 0
    ? nothing
    : section(
        "storage",
        "Storage",
        nothing,
        table(
          "Storage of " + name,
          ["Share", "State", "Response time"],
          shares.map(({ share, state, time }) => [share, badge(state, SHARE_MOODS[state] ?? "warn"), duration(time)]),
        ),
      );

/** @type {(snapshot: Snapshot, place: Place) => unknown} */
export function host(snapshot, place) {
  const [node] = snapshot.status.nodes;
  if (!node && snapshot.status.health === "NoCoordinator") return html`<p class="card">No host named ${place.name} is known.</p>`;
  if (!node) return html`<p class="card">The cluster has no host named ${place.name}.</p>`;
  const events = load("ListEvents", { node: node.name, limit: 500 }, { reloadMillis: 5000 });
  return html`
    <div class="title">
      <h2>${node.name}</h2> ${states(snapshot, node).map(stateBadge)}
      <div class="buttons">${node.witness ? nothing : hostButtons(snapshot.status, node, node.vms.length > 0)} ${snapshot.status.health === "NoCoordinator" ? nothing : evictionButtons(node)}</div>
    </div>
    ${toDo(node.remedySteps)}
    <div class="columns">
      <div class="side">
        ${reversal(node)} ${recovery({ node: node.name }, snapshot.status, node)}
        ${staying(node)} ${node.witness ? nothing : graphs({ node: node.name }, node.cpus, node.memoryTotal, events.answer?.events)}
        ${ownVms(snapshot, place)} ${roleTable(snapshot, node)}
        ${checks(node)} ${storage(node)}
        ${section(
          "history",
          "Events",
          html`<a href=${address({ view: "timeline", node: node.name })}>All events</a>`,
          whenLoaded(events, ({ events }) => eventTable(events.slice(-EVENTS_LISTED))),
        )}
      </div>
      <div class="side">
        ${facts({
          Role: roles(snapshot.status, node),
          Since: node.since && time(node.since),
          "Paused by": node.state === "Paused" && [node.actor, node.reason].filter(Boolean).join(": "),
          ...(node.windows && inWindows(node.windows)),
          "After its update": plain(node.rollingUpdate?.shortfall),
          Memory: node.memoryTotal > 0 && `${size(node.memoryAvailable)} free of ${size(node.memoryTotal)}`,
          Processors: node.cpus || "",
          Switches: node.switches.join(", "),
          "Unclustered VMs": node.otherVms.join(", "),
          Lease: !snapshot.status.quorum?.unneeded && words(node.lease),
          Address: node.grpcAddress,
          Version: node.version,
          "Last updated": node.updatedAt ? dateAndTime(node.updatedAt) : !node.witness && "no update recorded",
        })}
      </div>
    </div>`;
}
