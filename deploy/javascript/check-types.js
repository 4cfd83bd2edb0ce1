// Checks the JSDoc types of the given files like tsc --checkJs --strict.
import { mkdirSync, writeFileSync } from "node:fs";
import { fileURLToPath } from "node:url";
import ts from "typescript";
import { apiTypes } from "./api-types.js";

/** @param {string} path relative to this file */
const absolute = (path) => fileURLToPath(new URL(path, import.meta.url));

/** @param {string} file */
const runsInBrowser = (file) => file.includes("/src/main/resources/");

/**
 * @param {string[]} files
 * @param {ts.CompilerOptions} environment
 */
function check(files, environment) {
  const program = ts.createProgram(files, {
    allowJs: true,
    checkJs: true,
    strict: true,
    noEmit: true,
    skipLibCheck: true,
    target: ts.ScriptTarget.ES2023,
    module: ts.ModuleKind.Preserve,
    moduleDetection: ts.ModuleDetectionKind.Force,
    ...environment,
  });
  return ts.getPreEmitDiagnostics(program);
}

mkdirSync(absolute("target"), { recursive: true });
writeFileSync(absolute("target/api.d.ts"), apiTypes(absolute("../../proto/src/main/proto")));

const files = process.argv.slice(2);
const browserFiles = files.filter(runsInBrowser);
const nodeFiles = files.filter((file) => !runsInBrowser(file));
// The agent serves the WebJars next to the page's own scripts. Those import the API's types from "./api.js".
const rootDirs = ["../../daemon/src/main/resources/io/drover/api/http", "webjars", "target"].map(absolute);
const errors = [
  ...check(browserFiles, { types: [], rootDirs }),
  ...check(nodeFiles, { lib: ["lib.es2023.d.ts"], types: ["node"], typeRoots: [absolute("node_modules/@types")] }),
];
process.stdout.write(ts.formatDiagnostics(errors, ts.createCompilerHost({})));
process.exitCode = errors.length === 0 ? 0 : 1;
