// Checks the JSDoc types of the given files like tsc --checkJs --strict.
import { spawnSync } from "node:child_process";
import { mkdirSync, writeFileSync } from "node:fs";
import { join, resolve } from "node:path";
import { apiTypes } from "./api-types.js";

/** @param {string} path relative to this file */
const absolute = (path) => join(import.meta.dirname, path);

/** @param {string} file */
const runsInBrowser = (file) => file.includes("/src/main/resources/");

/**
 * Prints the errors, and returns whether there are none.
 * @param {string} name of the project file to write
 * @param {string[]} files
 * @param {object} environment compiler options
 */
function check(name, files, environment) {
  const project = absolute(`target/${name}.json`);
  const compilerOptions = {
    allowJs: true,
    checkJs: true,
    strict: true,
    noEmit: true,
    skipLibCheck: true,
    target: "ES2023",
    module: "Preserve",
    moduleDetection: "Force",
    ...environment,
  };
  writeFileSync(project, JSON.stringify({ compilerOptions, files: files.map((file) => resolve(file)) }));
  return spawnSync(absolute("node_modules/.bin/tsc"), ["--project", project], { stdio: "inherit" }).status === 0;
}

mkdirSync(absolute("target"), { recursive: true });
writeFileSync(absolute("target/api.d.ts"), apiTypes(absolute("../../proto/src/main/proto")));

const files = process.argv.slice(2);
const browserFiles = files.filter(runsInBrowser);
const nodeFiles = files.filter((file) => !runsInBrowser(file));
// The agent serves the WebJars next to the page's own scripts. Those import the API's types from "./api.js".
const rootDirs = ["../../daemon/src/main/resources/io/drover/api/http", "webjars", "target"].map(absolute);
const passes = [
  check("browser", browserFiles, { types: [], rootDirs }),
  check("node", nodeFiles, { lib: ["ESNext"], types: ["node"], typeRoots: [absolute("node_modules/@types")] }),
];
process.exitCode = passes.every(Boolean) ? 0 : 1;
