// Hosts as cards with their VMs and roles in them, beside the Windows clusters, the running operations and the votes.
import { html, nothing } from "./lit-html.js";
import {
  PROTECTION_LEVELS,
  address,
  badge,
  byName,
  counted,
  filter,
  hostLink,
  mood,
  pager,
  size,
  stateOf,
  windowsRoles,
  words,
} from "./format.js";
import { remedy } from "./remedy.js";
import { recent } from "./operations.js";
import { nodeMood, windowsCluster } from "./windows.js";
import * as actions from "./actions.js";

/** @import * as api from "./api.js" */
/** @import {Role} from "./format.js" */
/** @import {Place, Snapshot} from "./live.js" */
/** @typedef {[text: string, mood: string]} State */

const ROLES_LISTED = 24;
/** @type {Record<string, string>} */
const ROLE_MOODS = { online: "good", offline: "idle", failed: "bad", pending: "busy" };
const MOOD_ORDER = ["bad", "warn", "busy", "idle", "good"];

/** @type {(one: string, other: string) => number} */
const worstFirst = (one, other) => MOOD_ORDER.indexOf(one) - MOOD_ORDER.indexOf(other);

/**
 * Returns the state of a role, and its mood. Windows calls a role online although its VM is paused.
 * @type {(role: Role, vms: api.VmStatus[]) => State}
 */
export function roleState({ name, state, isStranded }, vms) {
  if (isStranded && state !== "offline" && state !== "failed") return ["awaiting failover", "warn"];
  if (state === "online" && vms.some((vm) => vm.name === name && vm.state === "Paused")) return ["paused", "warn"];
  return [state, ROLE_MOODS[state] ?? "warn"];
}

/**
 * Returns a snapshot's VMs without the monitored roles that a Windows cluster lists, because those are drawn as roles.
 * @param {api.GetStatusResponse} status
 */
export function withoutRoles(status) {
  const listed = new Set(
    windowsRoles(status)
      .filter(({ host }) => host)
      .map(({ name }) => name),
  );
  return status.vms.filter((vm) => !(vm.windowsRole && listed.has(vm.name)));
}

/** @type {(status: api.GetStatusResponse, node: string) => Role[]} */
export const rolesOn = (status, node) =>
  windowsRoles(status)
    .filter(({ host }) => host === node)
    .sort((one, other) => byName(one.name, other.name));

/** @type {(role: Role, state: State) => unknown} */
function roleChip({ name, monitored }, [state, kind]) {
  const content = html`<b>${name}</b> <small>${state}</small>`;
  return html`
    <li class="vm role ${kind}" data-state=${state}>
      ${monitored ? html`<a href=${address({ view: "vm", name })} title=${name}>${content}</a>` : html`<span title=${name}>${content}</span>`}
    </li>`;
}

/** @type {(roles: Role[], status: api.GetStatusResponse, node: string) => unknown} */
function roleList(roles, { vms }, node) {
  if (roles.length === 0) return nothing;
  const all = roles.map((role) => ({ role, state: roleState(role, vms) }));
  // Only then, because roles that change places are hard to follow.
  if (all.length > ROLES_LISTED) all.sort((one, other) => worstFirst(one.state[1], other.state[1]));
  return html`
    <div class="roles">
      <p class="muted">${counted(roles.length, "Windows role")}</p>
      <ul class="vms">
        ${all.slice(0, ROLES_LISTED).map(({ role, state }) => roleChip(role, state))}
        ${all.length > ROLES_LISTED ? html`<li class="more"><a href=${address({ view: "host", name: node })}>${all.length - ROLES_LISTED} more</a></li>` : nothing}
      </ul>
    </div>`;
}

/** @type {(vm: api.VmStatus, isArriving: boolean) => unknown} */
function chip(vm, isArriving) {
  const state = stateOf(vm);
  const note = vm.move
    ? `${isArriving ? "from " + vm.move.source : "to " + vm.move.target}, ${vm.move.percent} %`
    : vm.state === "Running"
      ? (vm.windowsRole && "Windows role") ||
        (vm.care === "Moved" && vm.replication && (vm.protection === "replica" ? "recoverable" : "not recoverable")) ||
        (vm.care !== "Protected" && PROTECTION_LEVELS[vm.care]) ||
        size(vm.memory)
      : words(state);
  return html`
    <li class="vm ${mood(state)} ${isArriving ? "arriving" : ""}" data-state=${vm.state}>
      <a href=${address({ view: "vm", name: vm.name })} title=${vm.name}><b>${vm.name}</b> <small>${note}</small></a>
      ${vm.move ? html`<progress max="100" value=${vm.move.percent} aria-label="Migration of ${vm.name}"></progress>` : nothing}
    </li>`;
}

/**
 * A VM that should run and can run on one host only stays on that host's card while it is down.
 * @param {api.VmStatus} vm
 */
const cardOf = (vm) => vm.node || (vm.desired === "Running" && vm.registeredNode) || "";

/**
 * Counts the VMs of a card that are not drawn as roles. Of a long list, the snapshot has only the first.
 * @type {(snapshot: Snapshot, node: string) => number}
 */
function vmCount({ status, hosted }, node) {
  /** @param {api.VmStatus} vm */
  const isHere = (vm) => cardOf(vm) === node;
  const shown = withoutRoles(status).filter(isHere).length;
  const isCut = hosted[node] > status.vms.filter(isHere).length;
  /** @param {Role} role */
  const isCounted = ({ monitored, host, state }) => monitored && host && (state === "offline" || state === "failed" ? "" : host) === node;
  return isCut ? Math.max(shown, hosted[node] - windowsRoles(status).filter(isCounted).length) : shown;
}

/** @type {(snapshot: Snapshot, node: string, ifEmpty: unknown) => unknown} */
function guests(snapshot, node, ifEmpty) {
  const vms = withoutRoles(snapshot.status);
  const own = vms.filter((vm) => cardOf(vm) === node);
  const arriving = vms.filter((vm) => vm.move?.target === node && vm.node !== node);
  const more = vmCount(snapshot, node) - own.length;
  return own.length + arriving.length + more === 0
    ? ifEmpty
    : html`
    <ul class="vms">
      ${own.map((vm) => chip(vm, false))} ${arriving.map((vm) => chip(vm, true))}
      ${more > 0 ? html`<li class="more"><a href=${address(node ? { view: "host", name: node } : { view: "vms", sort: "node" })}>${more} more</a></li>` : nothing}
    </ul>`;
}

/** @param {api.NodeStatus} node */
function unclustered({ name, state, otherVms }) {
  if (otherVms.length === 0) return nothing;
  const count = counted(otherVms.length, "unclustered VM");
  return state === "Down" || state === "Isolated"
    ? html`<p><a href=${address({ view: "host", name })}>${count} when last seen</a></p>`
    : html`<p><a href=${address({ view: "discover", filter: name })}>${count}</a></p>`;
}

/**
 * Whether a host is away as a normal part of a rolling update.
 * @type {(snapshot: Snapshot, host: string) => boolean}
 */
const isUpdating = ({ causes }, host) =>
  causes.some(({ isPlanned, subject, nodes }) => isPlanned && (subject === host || nodes.includes(host)));

/** @type {(snapshot: Snapshot, cluster: api.WindowsCluster) => unknown} */
const clusterCard = (snapshot, cluster) => windowsCluster(cluster, (host) => isUpdating(snapshot, host));

/** @type {(label: string, share: number, text: string) => unknown} */
const gauge = (label, share, text) => html`
  <div class="gauge"><span>${label}</span><span>${text}</span>
    <progress class=${share > 0.9 ? "warn" : ""} value=${share} aria-label=${label}></progress>
  </div>`;

/**
 * Returns a host's states, the worst first, each with its mood.
 * @type {(snapshot: Snapshot, node: api.NodeStatus) => State[]}
 */
export function states(snapshot, { name, state, health, faults, drainStatus, stillRunning, windows }) {
  const inWindows = windows && (windows.stateInCluster || windows.state);
  /** @param {string} kind */
  const calm = (kind) => (isUpdating(snapshot, name) ? "busy" : kind);
  /** @type {(State | false | "" | undefined)[]} */
  const all = [
    faults.length ? ["hardware fault", "bad"] : health && health !== "Healthy" && [words(health), calm(mood(health))],
    drainStatus === "Failed" && ["drain failed", "warn"],
    stillRunning.length > 0 &&
      drainStatus !== "Failed" && [drainStatus === "InProgress" ? "being drained" : "still runs VMs", calm("warn")],
    [state, calm(mood(state))],
    inWindows &&
      inWindows !== "up" &&
      !(inWindows === "down" && state === "Down") && [`${inWindows} in Windows`, calm(nodeMood(inWindows))],
  ];
  return all.filter((each) => Array.isArray(each)).sort(([, one], [, other]) => worstFirst(one, other));
}

/**
 * Draws one of a host's `states`. Unlike `badge`, it keeps the capital letter of Windows.
 * @param {State} state
 */
export const stateBadge = ([text, kind]) => (text.includes(" ") ? html`<span class="badge ${kind}">${text}</span>` : badge(text, kind));

/** @type {(status: api.GetStatusResponse, node: api.NodeStatus) => string} */
export const roles = ({ coordinator, quorum }, node) =>
  [node.name === coordinator && "coordinator", node.witness ? "witness" : node.voter && !quorum?.unneeded && "voter"]
    .filter(Boolean)
    .join(", ");

/** @type {(status: api.GetStatusResponse, node: api.NodeStatus, hasVms: boolean) => unknown} */
export const hostButtons = ({ coordinator }, node, hasVms) =>
  coordinator
    ? [
        node.state === "Paused" ? actions.resume(node.name) : nothing,
        node.state === "Up" ? actions.drain(node.name) : nothing,
        node.state === "Up" && (hasVms || node.windows?.roles.length) ? actions.evacuate(node.name) : nothing,
      ]
    : nothing;

/** @type {(snapshot: Snapshot, node: api.NodeStatus) => unknown} */
function card(snapshot, node) {
  const used = node.memoryTotal - node.memoryAvailable;
  const isReporting = ["Up", "Paused", "Quarantined"].includes(node.state) && node.memoryTotal > 0;
  const all = states(snapshot, node);
  const hosted = rolesOn(snapshot.status, node.name);
  const empty = node.otherVms.length
    ? "No clustered VMs"
    : node.windows && !node.windows.stateInCluster
      ? "Its Windows roles are unknown"
      : "No VMs";
  return html`
    <article class="card host ${all[0][1]}" data-node=${node.name} data-state=${node.state} aria-label=${node.name}>
      <div class="title">
        <h3>${hostLink(node.name)}</h3> <span class="muted">${roles(snapshot.status, node)}</span>
        <span class="badges">${all.filter(([word], at) => at === 0 || word !== "Up").map(stateBadge)}</span>
      </div>
      ${node.state === "Paused" && node.actor ? html`<p class="muted">Put into maintenance mode by ${node.actor}${node.reason && ": " + node.reason}</p>` : nothing}
      ${
        isReporting
          ? html`<div class="gauges">
        ${gauge("Memory", used / node.memoryTotal, `${size(used)} of ${size(node.memoryTotal)}`)}
        ${gauge("CPU", node.cpuLoad, `${Math.round(node.cpuLoad * 100)} %`)}
      </div>`
          : nothing
      }
      ${
        node.witness
          ? nothing
          : html`
        ${guests(snapshot, node.name, hosted.length ? nothing : html`<p class="empty">${empty}</p>`)}
        ${roleList(hosted, snapshot.status, node.name)} ${unclustered(node)}
        ${node.state === "Up" && !node.message && node.remedySteps?.length ? html`<p>${remedy(node.remedySteps)}</p>` : nothing}
        <div class="buttons">${hostButtons(snapshot.status, node, snapshot.hosted[node.name] > 0)}</div>`
      }
    </article>`;
}

/** @type {(snapshot: Snapshot, quorum: api.QuorumStatus) => unknown} */
const votes = (snapshot, quorum) => html`
  <section class="card" aria-labelledby="votes">
    <h2 id="votes">Quorum</h2>
    <p>${quorum.alive} of ${quorum.voters.length} voters are reachable. Quorum requires ${quorum.majority}.</p>
    <ul class="voters">
      ${quorum.voters.map((voter) => html`<li>${voter.node} ${badge(voter.alive ? "reachable" : "unresponsive", voter.alive ? "good" : isUpdating(snapshot, voter.node) ? "busy" : "bad")}</li>`)}
    </ul>
    ${quorum.change ? html`<p class="muted">Next change: ${quorum.change}</p>` : nothing}
  </section>`;

/** @type {(snapshot: Snapshot, place: Place) => unknown} */
export function hosts(snapshot, place) {
  const { nodes, quorum, windowsClusters, coordinator } = snapshot.status;
  const latest = recent(snapshot).slice(0, 4);
  return html`
    <div class="columns">
      <section aria-labelledby="all-hosts">
        <div class="title"><h2 id="all-hosts">${counted(snapshot.matching, nodes.some((node) => node.witness) ? "node" : "host")}</h2> <div class="buttons">${filter("Filter hosts", place)} ${coordinator && !quorum?.unneeded ? actions.balance() : nothing}</div></div>
        <div class="cards">
          ${nodes.map((node) => card(snapshot, node))}
          ${vmCount(snapshot, "") ? html`<article class="card unplaced" data-node=""><h3>Not running</h3>${guests(snapshot, "", nothing)}</article>` : nothing}
        </div>
        ${pager(snapshot, place)}
      </section>
      <div class="side">
        ${windowsClusters.map((cluster) => clusterCard(snapshot, cluster))}
        <section class="card" aria-labelledby="recent">
          <h2 id="recent">Operations</h2>
          ${latest.length ? latest.map((each) => each.summary()) : html`<p class="muted">No recent operations.</p>`}
        </section>
        ${quorum && !quorum.unneeded ? votes(snapshot, quorum) : nothing}
      </div>
    </div>`;
}
