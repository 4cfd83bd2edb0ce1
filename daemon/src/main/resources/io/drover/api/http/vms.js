// The table of all VMs, and one VM with why it is where it is.
import { html, nothing } from "./lit-html.js";
import { address, badge, counted, duration, filter, pager, sentence, size, table, vmLink, whenLoaded, words } from "./format.js";
import { load } from "./live.js";
import { choice } from "./choosing.js";
import { eventTable } from "./timeline.js";
import * as actions from "./actions.js";

const COLUMNS = { name: "VM", state: "State", node: "Host", memory: "Memory", cpus: "Processors", priority: "Priority" };

function head(column, place) {
  const sort = place.sort ?? "name";
  return {
    order: { [column]: "ascending", ["-" + column]: "descending" }[sort],
    label: COLUMNS[column],
    title: html`<a href=${address({ ...place, sort: sort === column ? "-" + column : column, page: 0 })}>${COLUMNS[column]}</a>`,
  };
}

const note = (vm) => (vm.move ? `to ${vm.move.target}, ${vm.move.percent} %` : vm.message || vm.failover?.why);

const failover = (vm) => vm.failover && (vm.failover.possible ? "to " + vm.failover.target : badge("no", "warn"));

const chosen = choice((vm) => vm.name);

const vmSettings = () => load("GetConfig").answer?.vmSettings ?? [];

const buttons = (hosts) => (vms) => [
  actions.start(vms),
  actions.stop(vms),
  actions.migrate(vms, hosts),
  actions.setVms(vms, vmSettings()),
  actions.removeVms(vms),
];

export const vms = (snapshot, place) => html`
  <div class="title">
    <h2>${counted(snapshot.matching, "VM")}</h2>
    <div class="buttons">${filter("Filter VMs", place)} ${actions.may("administrator") ? html`<a href="#discover">Add VMs</a>` : nothing}</div>
  </div>
  <div class="card">
    ${actions.may("operator") ? chosen.bar(snapshot.status.vms, buttons(snapshot.targets)) : nothing}
    ${table(
      "VMs",
      [...Object.keys(COLUMNS).map((column) => head(column, place)), "Fails over", "Note"],
      snapshot.status.vms.map((vm) => [
        html`<span class="named">${actions.may("operator") ? chosen.box(vm) : nothing}${vmLink(vm.name)}</span>`,
        badge(vm.state),
        vm.node,
        size(vm.memory),
        vm.cpus,
        words(vm.priority),
        failover(vm),
        note(vm),
      ]),
    )}
  </div>
  ${pager(snapshot, place)}`;

function facts(vm) {
  const move = vm.lastMigration;
  return Object.entries({
    Host: vm.node || "none",
    Care: [words(vm.care ?? "Protected"), vm.obstacle].filter(Boolean).join(": "),
    Memory: size(vm.memory),
    Processors: vm.cpus,
    Priority: words(vm.priority),
    Restarts: vm.restarts,
    "Preferred hosts": vm.spec.preferredOwners.join(", ") || "none",
    "Possible hosts": vm.spec.possibleOwners.join(", ") || "all",
    "Starts after": vm.spec.startAfter.join(", ") || "none",
    "Last move": move ? `${move.source} → ${move.target}, ${move.succeeded ? "blackout " + duration(move.blackout) : move.reason}` : "none",
  }).map(([name, value]) => html`<dt>${name}</dt><dd>${value}</dd>`);
}

export const vm = (snapshot, { name = "" }) =>
  whenLoaded(
    load("ExplainVm", { vm: name }),
    ({ vm, sentences, candidates, settings }) => html`
  <div class="title">
    <h2>${vm.name}</h2> ${badge(vm.state)}
    <div class="buttons">
      ${
        vm.node
          ? actions.migrate(
              [vm],
              candidates.filter((each) => each.possible && each.node !== vm.node).map((each) => each.node),
            )
          : nothing
      }
      ${vm.desired === "Off" || vm.state === "Failed" || vm.state === "Off" ? actions.start([vm]) : nothing}
      ${vm.desired === "Running" ? actions.stop([vm]) : nothing}
      ${actions.setVms([vm], vmSettings(), Object.fromEntries(settings.map(({ key, value }) => [key, value])))}
      ${actions.removeVms([vm])}
    </div>
  </div>
  <div class="columns">
    <div class="side">
      <section class="card" aria-labelledby="why">
        <h3 id="why">Why is it here?</h3>
        ${sentences.map((text) => html`<p>${text.startsWith(vm.name) ? text : sentence(text)}.</p>`)}
        ${vm.move ? html`<progress max="100" value=${vm.move.percent} aria-label="Move to ${vm.move.target}"></progress>` : nothing}
        ${table(
          "Hosts",
          ["Host", "Could run it", "Why"],
          candidates.slice(0, 50).map((each) => [each.node, each.possible ? "yes" : "no", each.why]),
        )}
      </section>
      <section class="card" aria-labelledby="history">
        <h3 id="history">History and moves</h3>
        ${whenLoaded(load("ListEvents", { vm: vm.name, limit: 50 }), ({ events }) => eventTable(events))}
      </section>
    </div>
    <div class="side"><dl class="card">${facts(vm)}</dl></div>
  </div>`,
  );
