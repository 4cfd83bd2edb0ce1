// Hosts as cards with their VMs in them, beside the running operations and the votes.
import { html, nothing } from "./lit-html.js";
import { PROTECTION_LEVELS, address, badge, counted, filter, hostLink, mood, pager, size, stateOf, table, words } from "./format.js";
import { recent } from "./operations.js";
import * as actions from "./actions.js";

function chip(vm, isArriving) {
  const state = stateOf(vm);
  const note = vm.move
    ? `${isArriving ? "from " + vm.move.source : "to " + vm.move.target}, ${vm.move.percent} %`
    : vm.state === "Running"
      ? (vm.care !== "Protected" && PROTECTION_LEVELS[vm.care]) || size(vm.memory)
      : words(state);
  return html`
    <li class="vm ${mood(state)} ${isArriving ? "arriving" : ""}" data-state=${vm.state}>
      <a href=${address({ view: "vm", name: vm.name })} title=${vm.name}><b>${vm.name}</b> <small>${note}</small></a>
      ${vm.move ? html`<progress max="100" value=${vm.move.percent} aria-label="Migration of ${vm.name}"></progress>` : nothing}
    </li>`;
}

function guests(snapshot, node, hasOthers = false) {
  const { vms } = snapshot.status;
  const own = vms.filter((vm) => vm.node === node);
  const arriving = vms.filter((vm) => vm.move?.target === node && vm.node !== node);
  const more = snapshot.hosted[node] - own.length;
  return own.length + arriving.length === 0
    ? html`<p class="empty">${hasOthers ? "No clustered VMs" : "No VMs"}</p>`
    : html`
    <ul class="vms">
      ${own.map((vm) => chip(vm, false))} ${arriving.map((vm) => chip(vm, true))}
      ${more > 0 ? html`<li class="more"><a href=${address(node ? { view: "host", name: node } : { view: "vms", sort: "node" })}>${more} more</a></li>` : nothing}
    </ul>`;
}

function unclustered({ name, state, otherVms }) {
  if (otherVms.length === 0) return nothing;
  const count = counted(otherVms.length, "unclustered VM");
  return state === "Down" || state === "Isolated"
    ? html`<p><a href=${address({ view: "host", name })}>${count} when last seen</a></p>`
    : html`<p><a href=${address({ view: "discover", filter: name })}>${count}</a></p>`;
}

const windows = ({ name, nodes, volumes, roles }) => html`
  <section class="card" aria-label="Windows cluster ${name}">
    <h2>Windows cluster ${name}</h2>
    ${table(
      "Nodes and volumes of " + name,
      ["Host or volume", "State", "Roles"],
      [
        ...nodes.map((node) => [node.name, node.state, roles.filter((role) => role.owner === node.name).length]),
        ...volumes.map((volume) => [volume.name, volume.state, ""]),
      ],
    )}
  </section>`;

const gauge = (label, share, text) => html`
  <div class="gauge"><span>${label}</span><span>${text}</span>
    <progress class=${share > 0.9 ? "warn" : ""} value=${share} aria-label=${label}></progress>
  </div>`;

/** Returns a host's states, the worst first, each with its mood. */
export function states({ state, health, faults, drainStatus }) {
  const all = [
    faults.length ? ["hardware fault", "bad"] : health && health !== "Healthy" && [words(health), mood(health)],
    drainStatus === "Failed" && ["drain failed", "warn"],
    [state, mood(state)],
  ].filter(Boolean);
  const rank = ([, kind]) => ["bad", "warn", "busy", "idle", "good"].indexOf(kind);
  return all.sort((one, other) => rank(one) - rank(other));
}

export const roles = ({ coordinator }, node) =>
  [node.name === coordinator && "coordinator", node.witness ? "witness" : node.voter && "voter"].filter(Boolean).join(", ");

export const hostButtons = (node, hasVms) => [
  node.state === "Paused" ? actions.resume(node.name) : nothing,
  node.state === "Up" ? actions.drain(node.name) : nothing,
  node.state === "Up" && hasVms ? actions.evacuate(node.name) : nothing,
];

function card(snapshot, node) {
  const used = node.memoryTotal - node.memoryAvailable;
  const isReporting = ["Up", "Paused", "Quarantined"].includes(node.state) && node.memoryTotal > 0;
  const all = states(node);
  return html`
    <article class="card host ${all[0][1]}" data-node=${node.name} data-state=${node.state} aria-label=${node.name}>
      <div class="title">
        <h3>${hostLink(node.name)}</h3> <span class="muted">${roles(snapshot.status, node)}</span>
        <span class="badges">${all.filter(([word], at) => at === 0 || word !== "Up").map((each) => badge(...each))}</span>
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
        ${guests(snapshot, node.name, node.otherVms.length > 0)} ${unclustered(node)}
        <div class="buttons">${hostButtons(node, snapshot.hosted[node.name])}</div>`
      }
    </article>`;
}

const votes = (quorum) => html`
  <section class="card" aria-labelledby="votes">
    <h2 id="votes">Quorum</h2>
    <p>${quorum.alive} of ${quorum.voters.length} voters are reachable. Quorum requires ${quorum.majority}.</p>
    <ul class="voters">
      ${quorum.voters.map((voter) => html`<li>${voter.node} ${badge(voter.alive ? "reachable" : "unresponsive", voter.alive ? "good" : "bad")}</li>`)}
    </ul>
    ${quorum.change ? html`<p class="muted">Next change: ${quorum.change}</p>` : nothing}
  </section>`;

export function hosts(snapshot, place) {
  const { nodes, quorum, windowsClusters } = snapshot.status;
  const latest = recent(snapshot).slice(0, 4);
  return html`
    <div class="columns">
      <section aria-labelledby="all-hosts">
        <div class="title"><h2 id="all-hosts">${counted(snapshot.matching, nodes.some((node) => node.witness) ? "node" : "host")}</h2> <div class="buttons">${filter("Filter hosts", place)} ${actions.balance()}</div></div>
        <div class="cards">
          ${nodes.map((node) => card(snapshot, node))}
          ${snapshot.hosted[""] ? html`<article class="card unplaced" data-node=""><h3>Not running</h3>${guests(snapshot, "")}</article>` : nothing}
        </div>
        ${pager(snapshot, place)}
      </section>
      <div class="side">
        <section class="card" aria-labelledby="recent">
          <h2 id="recent">Operations</h2>
          ${latest.length ? latest.map((each) => each.summary()) : html`<p class="muted">No recent operations.</p>`}
        </section>
        ${quorum ? votes(quorum) : nothing} ${windowsClusters.map(windows)}
      </div>
    </div>`;
}
