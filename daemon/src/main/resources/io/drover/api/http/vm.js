// One VM: its load, why it is where it is, its placement constraints, its outages and its events.
import { html, nothing } from "./lit-html.js";
import {
  PROTECTION_LEVELS,
  badge,
  duration,
  facts,
  hostLink,
  plain,
  section,
  sentence,
  size,
  stateOf,
  table,
  time,
  words,
} from "./format.js";
import { stepsOr, toDo, whenLoaded } from "./remedy.js";
import { load } from "./live.js";
import { save } from "./save.js";
import { graphs } from "./graph.js";
import { ofVm } from "./availability.js";
import { eventTable } from "./timeline.js";
import { lastCopy, manualFailover, replicationHealth, vmSettings } from "./vms.js";
import { recovery, script } from "./replicas.js";
import * as actions from "./actions.js";

/** @import * as api from "./api.js" */
/** @import {Place, Snapshot} from "./live.js" */

const HOSTS_LISTED = 50;
const EVENTS_LISTED = 30;
const GUID = /^[0-9a-f]{8}(-[0-9a-f]{4}){3}-[0-9a-f]{12}$/i;

/** @param {string[]} texts */
const lines = (texts) => texts.length > 0 && texts.map((text) => html`<div>${text}</div>`);

/** @param {api.VmSpec} spec */
const needs = ({ traits }) =>
  (traits?.needs ?? []).filter(({ values }) => values.length).map(({ kind, values }) => `${words(kind)} ${values.join(" or ")}`);

/** @param {api.FailoverEstimate} estimate */
function failoverTime({ total, known, unknownWaits }) {
  const estimated = known < 120 ? `${Math.ceil(known)} s` : duration(known);
  return total ? `about ${estimated}` : `unknown: ${estimated} plus the wait for ${unknownWaits.join(" and ").replaceAll("_", " ")}`;
}

/** @type {(vm: api.VmStatus, live?: Partial<api.VmStatus>) => unknown} */
function about(vm, { failover, protection } = {}) {
  const move = vm.lastMigration;
  return facts({
    Host: (vm.node || vm.registeredNode) && hostLink(vm.node || vm.registeredNode),
    "Name on the host": vm.nameOnHost,
    Since: vm.since && time(vm.since),
    Detail: vm.detail && plain(vm.detail),
    "Protection level": [PROTECTION_LEVELS[vm.care ?? "Protected"], plain(vm.obstacle)].filter(Boolean).join(": "),
    Protection: protection === "replica" && "recoverable from a replica",
    "Fails over": vm.windowsRole
      ? failover?.why || "by Windows"
      : failover && (failover.possible ? html`to ${hostLink(failover.target)}` : manualFailover({ protection })),
    "Failover time": failover?.estimate && failoverTime(failover.estimate),
    Memory: size(vm.memory),
    Processors: vm.cpus,
    Priority: vm.windowsRole ? "by Windows" : words(vm.priority),
    Restarts: vm.restarts,
    "Preferred owners": vm.spec.preferredOwners.join(", "),
    "Possible owners": vm.spec.possibleOwners.join(", "),
    "Starts after": lines(vm.spec.startAfter),
    Requires: lines(needs(vm.spec)),
    Disks: lines(vm.spec.disks.map((disk) => disk.path)),
    Switches: vm.spec.networks.join(", "),
    "Last migration":
      move && `${move.source} → ${move.target}, ${move.succeeded ? "blackout " + duration(move.blackout) : plain(move.reason)}`,
  });
}

/** @param {Pick<api.ExplainVmResponse, "vm" | "candidates">} explained */
const controls = ({ vm, candidates }) => [
  vm.node
    ? actions.migrate(
        [vm],
        candidates.filter((each) => each.possible && each.node !== vm.node).map((each) => each.node),
      )
    : nothing,
  vm.desired === "Off" || ["Failed", "Off", "Paused", "Saved"].includes(vm.state) ? actions.start([vm]) : nothing,
  vm.desired === "Running" && vm.node ? actions.restart([vm]) : nothing,
  vm.desired === "Running" ? actions.stop([vm]) : nothing,
];

/**
 * Only Windows starts and stops its roles.
 * @param {api.ExplainVmResponse} explained
 */
const buttons = ({ vm, candidates, settings }) => [
  vm.windowsRole ? (vm.node ? actions.migrateRole(vm) : nothing) : controls({ vm, candidates }),
  actions.setVms([vm], vmSettings(), Object.fromEntries(settings.map(({ key, value }) => [key, value]))),
  actions.removeVms([vm]),
];

/** @param {api.ExplainVmResponse} explained */
const why = ({ vm, sentences, candidates }) =>
  section("why", "Placement", nothing, [
    sentences.map((text) => html`<p>${plain(text.startsWith(vm.name) ? text : sentence(text))}.</p>`),
    vm.move ? html`<progress max="100" value=${vm.move.percent} aria-label="Migration to ${vm.move.target}"></progress>` : nothing,
    vm.windowsRole
      ? html`<p class="muted">To start or stop this role, use Failover Cluster Manager.</p>`
      : table(
          "Hosts",
          ["Host", "Can run this VM", "Reason"],
          candidates.slice(0, HOSTS_LISTED).map((each) => [hostLink(each.node), each.possible ? "yes" : "no", plain(each.why)]),
        ),
  ]);

/** @param {api.ReplicationStatus | undefined} status */
function replication(status) {
  if (!status) return nothing;
  const { role, state, peer, interval, findings } = status;
  return section("replication", "Hyper-V Replica", nothing, [
    table(
      "Replication",
      ["Health", "Role", "State", "Peer", "Last synchronized", "Frequency"],
      [[replicationHealth(status), role, state.replaceAll("_", " "), peer, lastCopy(status) || "unknown", interval && duration(interval)]],
    ),
    findings.map(
      ({ text, remedy, remedySteps, steps = [] }) =>
        html`<p><b>Finding:</b> ${text}.</p> ${toDo(stepsOr(remedySteps, remedy))} ${steps.map(script)}`,
    ),
  ]);
}

/**
 * Only Hyper-V knows a VM by a GUID. Unlike a name, that needs no quoting in any shell.
 * @type {(vm: api.VmStatus, host?: api.NodeStatus) => unknown}
 */
function vmConsole({ name, spec: { hypervisorId } }, host) {
  const address = /^([\w.-]+|\[[0-9a-f:.]+\]):\d+$/i.exec(host?.grpcAddress ?? "")?.[1];
  if (!host || !address || !GUID.test(hypervisorId)) return nothing;
  const settings = [`full address:s:${address}`, "server port:i:2179", `pcb:s:${hypervisorId}`, "negotiate security layer:i:0", ""];
  const download = () => save(`${name}.rdp`, "application/x-rdp", settings.join("\r\n"));
  return section(
    "console",
    "Console",
    html`<button @click=${download}>Download .rdp file</button>`,
    html`<p>Connect as a Hyper-V administrator of ${host.name}, with the file or this command:</p>
      <p><code>vmconnect ${address} -G ${hypervisorId}</code></p>`,
  );
}

/**
 * Only a coordinator can explain a placement, or take a request.
 * @type {(snapshot: Snapshot, place: Place) => unknown}
 */
export function vm(snapshot, { name = "" }) {
  const { health, vms } = snapshot.status;
  if (health === "NoCoordinator" && vms.length) return page(snapshot, vms[0]);
  const loaded = load("ExplainVm", { vm: name });
  return loaded.problem?.code === "no_such_vm"
    ? html`<p class="card">${name} is not in the cluster. See <a href="#vms">the clustered VMs</a>, or <a href="#discover">all VMs on the hosts</a>.</p>`
    : whenLoaded(loaded, (explained) => page(snapshot, explained.vm, explained));
}

/** @type {(snapshot: Snapshot, vm: api.VmStatus, explained?: api.ExplainVmResponse) => unknown} */
function page(snapshot, vm, explained) {
  const host = snapshot.status.nodes.find((node) => node.name === (vm.node || vm.registeredNode));
  const events = load("ListEvents", { vm: vm.name, limit: 500 });
  return html`
      <div class="title"><h2>${vm.name}</h2> ${badge(stateOf(vm))} <div class="buttons">${explained && buttons(explained)}</div></div>
      ${toDo(vm.remedySteps)}
      <div class="columns">
        <div class="side">
          ${replication(vm.replication)} ${recovery({ vms: [vm.name] }, snapshot.status, host)}
          ${explained && [graphs({ vm: vm.name }, vm.cpus, vm.memory, events.answer?.events), why(explained), ofVm(vm.name)]}
          ${section(
            "history",
            "Events",
            nothing,
            whenLoaded(events, ({ events }) => eventTable(events.filter(({ subject }) => subject === vm.name).slice(-EVENTS_LISTED))),
          )}
        </div>
        <div class="side">
          ${about({ ...vm, since: snapshot.status.vms[0]?.since }, snapshot.status.vms[0])} ${vmConsole(vm, host)}
        </div>
      </div>`;
}
