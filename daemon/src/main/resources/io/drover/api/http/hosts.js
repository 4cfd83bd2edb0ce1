// Hosts as cards with their VMs in them, beside the running operations and the votes.
import { html, nothing } from "./lit-html.js";
import { address, badge, counted, filter, mood, pager, sentence, size, table, words } from "./format.js";
import { recent } from "./operations.js";
import * as actions from "./actions.js";

function chip(vm, isArriving) {
  const note = vm.move
    ? `${isArriving ? "from " + vm.move.source : "to " + vm.move.target}, ${vm.move.percent} %`
    : vm.state === "Running"
      ? size(vm.memory)
      : words(vm.state);
  return html`
    <li class="vm ${mood(vm.state)} ${isArriving ? "arriving" : ""}" data-state=${vm.state}>
      <a href=${address({ view: "vm", name: vm.name })}><b>${vm.name}</b> <small>${note}</small></a>
      ${vm.move ? html`<progress max="100" value=${vm.move.percent} aria-label="Move of ${vm.name}"></progress>` : nothing}
    </li>`;
}

function guests(snapshot, node) {
  const { vms } = snapshot.status;
  const own = vms.filter((vm) => vm.node === node);
  const arriving = vms.filter((vm) => vm.move?.target === node && vm.node !== node);
  const more = snapshot.hosted[node] - own.length;
  return own.length + arriving.length === 0
    ? html`<p class="empty">No VMs</p>`
    : html`
    <ul class="vms">
      ${own.map((vm) => chip(vm, false))} ${arriving.map((vm) => chip(vm, true))}
      ${more > 0 ? html`<li class="more"><a href=${address({ view: "vms", filter: node, sort: "node" })}>${more} more</a></li>` : nothing}
    </ul>`;
}

const unclustered = ({ name, otherVms }) =>
  otherVms.length
    ? html`<p><a href=${address({ view: "discover", filter: name })}>${counted(otherVms.length, "VM")} outside the cluster</a></p>`
    : nothing;

const windows = ({ name, nodes, volumes, roles }) => html`
  <section class="card" aria-label="Windows cluster ${name}">
    <h2>Windows cluster ${name}</h2>
    ${table(
      "Nodes and volumes of " + name,
      ["Node or volume", "State", "Roles"],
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

function card(snapshot, node) {
  const used = node.memoryTotal - node.memoryAvailable;
  const isReporting = ["Up", "Paused", "Quarantined"].includes(node.state) && node.memoryTotal > 0;
  const roles = [node.name === snapshot.status.coordinator && "coordinator", node.witness ? "witness" : node.voter && "voter"];
  return html`
    <article class="card host ${mood(node.state)}" data-node=${node.name} aria-label=${node.name}>
      <div class="title">
        <h3>${node.name}</h3> <span class="muted">${roles.filter(Boolean).join(", ")}</span> ${badge(node.state)}
      </div>
      ${node.message ? html`<p>${node.message.startsWith("is ") ? `It ${node.message}` : sentence(node.message)}</p>` : nothing}
      ${isReporting && node.drain?.possible === false ? html`<p class="muted">It could not be drained: ${node.drain.why}</p>` : nothing}
      ${node.state === "Paused" && node.actor ? html`<p class="muted">Paused by ${node.actor}${node.reason && ": " + node.reason}</p>` : nothing}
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
        ${guests(snapshot, node.name)} ${unclustered(node)}
        <div class="buttons">
          ${node.state === "Paused" ? actions.resume(node.name) : nothing}
          ${node.state === "Up" || node.drainStatus === "Failed" ? actions.drain(node.name) : nothing}
          ${node.state === "Up" && snapshot.hosted[node.name] ? actions.evacuate(node.name) : nothing}
        </div>`
      }
    </article>`;
}

const votes = (quorum) => html`
  <section class="card" aria-labelledby="votes">
    <h2 id="votes">Votes</h2>
    <p>${sentence(quorum.text)}.</p>
    <ul class="voters">
      ${quorum.voters.map((voter) => html`<li>${voter.node} ${badge(voter.alive ? "answers" : voter.why, voter.alive ? "good" : "bad")}</li>`)}
    </ul>
    ${quorum.change ? html`<p class="muted">Next: ${quorum.change}</p>` : nothing}
  </section>`;

export function hosts(snapshot, place) {
  const { nodes, quorum, windowsClusters } = snapshot.status;
  const latest = recent(snapshot).slice(0, 4);
  return html`
    <div class="columns">
      <section aria-labelledby="hosts">
        <div class="title"><h2 id="hosts">${counted(snapshot.matching, "host")}</h2> <div class="buttons">${filter("Filter hosts", place)} ${actions.balance()}</div></div>
        <div class="cards">
          ${nodes.map((node) => card(snapshot, node))}
          ${snapshot.hosted[""] ? html`<article class="card unplaced" data-node=""><h3>On no host</h3>${guests(snapshot, "")}</article>` : nothing}
        </div>
        ${pager(snapshot, place)}
      </section>
      <div class="side">
        <section class="card" aria-labelledby="recent">
          <h2 id="recent">Operations</h2>
          ${latest.length ? latest.map((each) => each.summary()) : html`<p class="muted">None yet.</p>`}
        </section>
        ${quorum ? votes(quorum) : nothing} ${windowsClusters.map(windows)}
      </div>
    </div>`;
}
