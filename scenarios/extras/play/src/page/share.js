// Games as links and files. A link has the scenario and its changes behind the number sign, which is never sent to a server.
async function toLink(game, page = location.href) {
  const text = new Blob([JSON.stringify(game)]).stream().pipeThrough(new CompressionStream("deflate-raw"));
  const bytes = new Uint8Array(await new Response(text).arrayBuffer());
  const base64 = btoa(Array.from(bytes, byte => String.fromCharCode(byte)).join(""));
  return page.replace(/[?#].*/s, "") + "#" + base64.replaceAll("+", "-").replaceAll("/", "_").replace(/=+$/, "");
}

// Returns the game behind a link; null if there is none, or if it is damaged.
async function fromLink(hash) {
  if (hash.length < 2) return null;
  try {
    const bytes = Uint8Array.from(atob(hash.slice(1).replaceAll("-", "+").replaceAll("_", "/")), sign => sign.charCodeAt(0));
    const game = JSON.parse(await new Response(new Blob([bytes]).stream().pipeThrough(new DecompressionStream("deflate-raw"))).text());
    const isGood = typeof game.scenario === "string" && Array.isArray(game.changes)
      && game.changes.every(change => typeof change.line === "string" && typeof change.words === "string");
    return isGood ? game : null;
  } catch (damaged) {
    return null;
  }
}

function saveFile(name, text) {
  const link = make("a", "", { download: name, href: URL.createObjectURL(new Blob([text], { type: name.endsWith(".yaml") ? "application/yaml" : "text/plain" })) });
  link.click();
  setTimeout(() => URL.revokeObjectURL(link.href), 10000);
}
