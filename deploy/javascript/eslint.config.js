// Patterns are relative to the root of the checkout, where deploy/check-javascript runs ESLint.
import js from "@eslint/js";
import globals from "globals";

const page = "**/src/main/resources/**";

export default [
  js.configs.recommended,
  { rules: { eqeqeq: ["error", "smart"], "no-var": "error", "prefer-const": "error" } },
  // Browser tests pass functions to the page, so they use the globals of both.
  { files: [page, "deploy/page/**"], languageOptions: { globals: globals.browser } },
  { ignores: [page], languageOptions: { globals: globals.nodeBuiltin } },
];
