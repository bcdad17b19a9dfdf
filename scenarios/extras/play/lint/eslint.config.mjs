import js from "@eslint/js";

export default [
  js.configs.recommended,
  {
    // The scripts of a page are joined, and share their names.
    languageOptions: { sourceType: "script" },
    rules: {
      "no-undef": "off", // The type checker knows the names of all scripts of a page.
      "no-unused-vars": ["error", { vars: "local", caughtErrors: "none", ignoreRestSiblings: true }],
      "eqeqeq": "error",
      "no-var": "error",
      "prefer-const": ["error", { destructuring: "all" }],
      "no-eval": "error",
      "no-new-func": "error",
      "no-restricted-properties": ["error",
        ...["innerHTML", "outerHTML", "insertAdjacentHTML"].map(property => ({ property, message: "Text of users must stay text: use textContent." }))],
      "max-lines": ["error", 320],
    },
  },
];
