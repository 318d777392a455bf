import js from "@eslint/js";
import globals from "globals";

export default [
  // Generated files, and the classic scripts, which share one global scope.
  { ignores: ["dist/", "worker/", "{page,playground}.js"] },
  js.configs.recommended,
  { rules: { eqeqeq: "error", "no-shadow": "error", "no-var": "error", "prefer-const": "error" } },
  { files: ["bundle.js", "js/*.test.js"], languageOptions: { globals: globals.node } },
  {
    files: ["js/*.js"],
    languageOptions: { globals: globals.browser },
    rules: {
      "no-restricted-properties": [
        "error",
        ...["innerHTML", "outerHTML", "insertAdjacentHTML"].map(property => ({
          property,
          message: "Text from a run must never be parsed as markup. Use dom.js.",
        })),
      ],
    },
  },
];
