// The cluster words its advice for the command line. This rewords the options and file names in it for the web UI.

/** A command with options, up to the end of its clause. The groups are its quote, its words and its options. */
const WITH_OPTIONS =
  /(?:run )?('?)\bdrover ((?:(?:"[^"]*"|[^\s;,'"]+) )+?)(--[a-z-]+(?: (?:--[a-z-]+|"[^"]*"|[A-Z]+\b|(?<=(?:--to|--on|--vm|--node|--type|--failback|--protection|--authentication) )[^\s;,'"]+))*)\1/g;

/**
 * What does the same in the web UI, by the beginning of the command. Each takes the rest of the command's words.
 * @type {Record<string, (subject: string, options: string) => string>}
 */
const EQUIVALENTS = {
  "node confirm-dead": (node) => `open ${node === "NODE" ? "that host" : node}, and click “Confirm power-off”`,
  "node drain": (node) => `click “Drain” on ${node}`,
  "node resume": (node) => `resume ${node} with “Fail VMs back now”`,
  "replica failover": () => "click “Fail over to replicas”",
  "rolling-update start": () => "the preview of “Start a rolling update” in Operations",
  "vm keep": (vm) => `click “Keep” next to the problem of ${vm}`,
  "vm migrate": (vm, options) =>
    `migrate ${vm}${options.match(/--to (\S+)/)?.[0].replace("--to", " to") ?? ""}${options.includes("restart") ? " with “Shut down and restart”" : ""}`,
  "vm stop": (vm, options) => `stop ${vm}${options.includes("--off") ? " with “Turn off without shutting down the guest”" : ""}`,
  events: () => "History",
};

/** @type {(all: string, quote: string, words: string, options: string) => string} */
function command(all, quote, words, options) {
  const name = Object.keys(EQUIVALENTS).find((each) => words.startsWith(each + " "));
  if (name) return EQUIVALENTS[name](words.slice(name.length).trim(), options);
  if (options.startsWith("--all --protection monitor-only")) return "click “Monitor” in Hosts";
  // The command itself asks for a reason.
  const others = options.replace(/--reason TEXT|--wait/g, "").trim();
  const bare = `${all.startsWith("run ") ? "run " : ""}${quote}drover ${words.trim()}${quote}`;
  return others ? `${bare}, with ${others}` : bare;
}

/** @type {[RegExp, string][]} */
const FILES = [
  [/\b(?:docs\/[\w/-]+|SECURITY)\.md\b/g, "the manual"],
  [/\bInstall-Drover\.ps1(?: -\w+(?: FOLDER)?)/g, "an option of the installer"],
  [/\bInstall-Drover\.ps1/g, "the installer"],
  [/\bagent\.yaml\b/g, "the agent's configuration"],
];

/**
 * Returns a text without the options and file names of the command line.
 * @param {string} text
 * @param {(name: string, value: string) => string | undefined} [asField] words an option that the open dialog has as a field
 */
export function withoutCommandLine(text, asField) {
  return FILES.reduce((result, [file, words]) => result.replace(file, words), text)
    .replace(WITH_OPTIONS, command)
    .replace(
      /(?<=^|[\s(])--([a-z][a-z-]+)( [a-z][a-z-]*| [A-Z]+\b)?/g,
      (all, name, value = "") => asField?.(name, value) ?? `the option “${name.replaceAll("-", " ")}”${value.match(/[a-z]/) ? value : ""}`,
    );
}
