// Checks PowerShell scripts without PowerShell: node powershell.mjs FILE...
//
// Parses each file with tree-sitter, then checks each command's parameters against cmdlets.json or the script's own
// functions. Unknown commands are reported too, because nothing else catches a misspelt cmdlet before Windows runs it.
// A dot-sourced file is checked as part of each script that loads it.
//
// Exit codes: 0 no problems; 1 problems, one per line; 2 the check could not run.
import { existsSync, readFileSync } from "node:fs";
import { dirname, join, resolve } from "node:path";
import { fileURLToPath } from "node:url";
import { setFlagsFromString } from "node:v8";
import { Language, Parser } from "web-tree-sitter";

// The grammar is large and little of it runs. The baseline compiler takes half a second, the optimizing one ten.
// An engine without this flag warns on standard error and continues.
setFlagsFromString("--liftoff-only");

const here = dirname(fileURLToPath(import.meta.url));
const table = JSON.parse(readFileSync(join(here, "cmdlets.json"), "utf8"));

/** Yields a node and its descendants in source order. */
function* walk(node) {
  yield node;
  for (const child of node.children) {
    yield* walk(child);
  }
}

function ofType(node, type) {
  return [...walk(node)].filter((each) => each.type === type);
}

/** Maps each lower-case cmdlet name to {name, lower-case parameters}. */
function known() {
  const cmdlets = new Map();
  for (const module of Object.values(table.modules)) {
    for (const [name, entry] of Object.entries(module)) {
      const extra = [...table.common, ...(entry.shouldProcess ? table.shouldProcess : [])];
      const parameters = new Set([...entry.parameters, ...extra].map((each) => each.toLowerCase()));
      cmdlets.set(name.toLowerCase(), { name, parameters });
    }
  }
  return cmdlets;
}

/** Adds the functions that a script defines. */
function addFunctions(root, cmdlets) {
  for (const definition of ofType(root, "function_statement")) {
    const name = definition.namedChildren.find((each) => each.type === "function_name").text;
    const parameters = new Set(table.common.map((each) => each.toLowerCase()));
    if (definition.text.includes("SupportsShouldProcess")) {
      table.shouldProcess.forEach((each) => parameters.add(each.toLowerCase()));
    }
    for (const parameter of ofType(definition, "script_parameter")) {
      const variable = parameter.namedChildren.find((each) => each.type === "variable");
      parameters.add(variable.text.slice(1).toLowerCase());
    }
    cmdlets.set(name.toLowerCase(), { name, parameters });
  }
}

/** Finds the innermost syntax errors. The enclosing ones add no information. */
function syntaxProblems(root) {
  return [...walk(root)]
    .filter((node) => node.isMissing || (node.isError && !node.children.some((child) => child.hasError)))
    .map((node) => ({
      node,
      text: node.isMissing ? `missing ${node.type}` : `does not parse: ${node.text.slice(0, 60).split("\n")[0]}`,
    }));
}

function commandProblems(root, cmdlets, scope) {
  const problems = [];
  for (const command of ofType(root, "command")) {
    const nameNode = command.childForFieldName("command_name");
    // "& $program" and ". file" run something that is not a cmdlet.
    if (nameNode === null || nameNode.type !== "command_name") {
      continue;
    }
    const entry = cmdlets.get(nameNode.text.toLowerCase());
    if (entry === undefined) {
      problems.push({ node: nameNode, text: `${nameNode.text}: unknown command (expected: one of cmdlets.json)` });
      continue;
    }
    const elements = command.childForFieldName("command_elements");
    const given = elements === null ? [] : elements.children.filter((each) => each.type === "command_parameter");
    for (const parameter of given) {
      const name = parameter.text.replace(/^-/, "").replace(/:$/, "");
      if (!entry.parameters.has(name.toLowerCase())) {
        problems.push({ node: parameter, text: `${entry.name} has no parameter -${name}` });
      }
    }
    problems.push(...splattedProblems(root, command, entry, scope));
  }
  return problems;
}

/**
 * Checks the keys of a hash table splatted as @name, if a file in scope defines it as $name = @{...}. Splats inside a
 * script block argument belong to the commands in that block.
 */
function splattedProblems(root, command, entry, scope) {
  const problems = [];
  const elements = command.childForFieldName("command_elements");
  const names = (elements?.namedChildren ?? [])
    .map((each) => each.text)
    .filter((each) => /^@[A-Za-z]\w*$/.test(each))
    .map((each) => each.slice(1).toLowerCase());
  const assignments = names.length === 0 ? [] : scope.flatMap((script) => ofType(script.root, "assignment_expression"));
  for (const assignment of assignments) {
    const [left] = assignment.text.split("=", 1);
    if (!names.includes(left.trim().replace(/^\$/, "").toLowerCase())) {
      continue;
    }
    const literal = ofType(assignment, "hash_literal_body")[0];
    for (const pair of literal?.namedChildren.filter((each) => each.type === "hash_entry") ?? []) {
      const key = pair.namedChildren[0].text.trim();
      if (!entry.parameters.has(key.toLowerCase())) {
        const node = pair.tree === root.tree ? pair : command;
        problems.push({ node, text: `${entry.name} has no parameter -${key} (given by @${names[0]})` });
      }
    }
  }
  return problems;
}

/** Finds text that depends on the host's language or console. */
function textProblems(source, file) {
  const problems = [];
  const row = source.split("\n").findIndex((line) => /\P{ASCII}/u.test(line));
  if (row >= 0) {
    // Windows PowerShell 5.1 reads a file without a byte order mark in the code page of the host.
    problems.push(`${file}:${row + 1}: a character outside of ASCII`);
  }
  return problems;
}

function format(file, { node, text }) {
  return `${file}:${node.startPosition.row + 1}:${node.startPosition.column + 1}: ${text}`;
}

/** Parses a file and the files it dot-sources, caching each in scripts by absolute path. */
function load(file, parser, scripts) {
  if (scripts.has(resolve(file))) {
    return scripts.get(resolve(file));
  }
  const source = readFileSync(file, "utf8").replace(/\r\n/g, "\n");
  const root = parser.parse(source).rootNode;
  const lines = [...textProblems(source, file), ...syntaxProblems(root).map((problem) => format(file, problem))];
  if (root.hasError && lines.length === 0) {
    lines.push(`${file}: does not parse`);
  }
  const libraries = [];
  for (const node of ofType(root, "command")) {
    const path = /^\. \(Join-Path -Path \$PSScriptRoot -ChildPath '([^']+)'\)/.exec(node.text)?.[1];
    if (path === undefined) {
      continue;
    }
    const library = join(dirname(file), ...path.split("\\"));
    if (existsSync(library)) {
      libraries.push(load(library, parser, scripts));
    } else {
      lines.push(format(file, { node, text: `${path} does not exist` }));
    }
  }
  const script = { file, root, lines, libraries };
  scripts.set(resolve(file), script);
  return script;
}

function scopeOf(script) {
  return [...script.libraries.flatMap(scopeOf), script];
}

/** Checks the commands in a script and its dot-sourced files, which all see each other's functions. */
function scopeProblems(script) {
  const scope = scopeOf(script);
  if (scope.some(({ root }) => root.hasError)) {
    return [];
  }
  const cmdlets = known();
  scope.forEach(({ root }) => addFunctions(root, cmdlets));
  return scope.flatMap(({ file, root }) => commandProblems(root, cmdlets, scope).map((each) => format(file, each)));
}

async function main(files) {
  if (files.length === 0) {
    console.error("powershell.mjs: no files given");
    return 2;
  }
  await Parser.init();
  const grammar = join(here, "node_modules/tree-sitter-powershell/tree-sitter-powershell.wasm");
  const parser = new Parser();
  parser.setLanguage(await Language.load(grammar));
  const scripts = new Map();
  const given = files.map((file) => load(file, parser, scripts));
  const libraries = new Set([...scripts.values()].flatMap((script) => script.libraries));
  const lines = new Set([...scripts.values()].flatMap((script) => script.lines));
  given
    .filter((script) => !libraries.has(script))
    .flatMap(scopeProblems)
    .forEach((line) => lines.add(line));
  lines.forEach((line) => console.log(line));
  return lines.size === 0 ? 0 : 1;
}

process.exitCode = await main(process.argv.slice(2)).catch((error) => {
  console.error(`powershell.mjs: ${error.message}`);
  return 2;
});
