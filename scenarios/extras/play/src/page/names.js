// The names that articles and lessons use: clients are A, B and so on, servers S1, S2 and so on, and a fence is a token.

/** Returns a text, or the name of one node, with these names. @param {string} text */
function shortName(text) {
  return text.replace(/\bn(?=\d+\b)/g, "S").replace(/\bc([1-9])\b/g, (_, number) => "ABCDEFGHI"[number - 1])
    .replace(/\bhighestFence\b/g, "highest token").replace(/\bfence\b/g, "token");
}
