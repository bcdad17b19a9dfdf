// Buttons, keys, and the start.
const page = JSON.parse(byId("page").textContent);
const engine = new Engine();
engine.load(byId("engine-scripts").textContent, byId("engine-module").textContent, byId("engine-module").dataset.oldBrowsers);
const play = new Play(engine);

for (const [name, action] of Object.entries(SERVER_ACTIONS)) {
  const button = make("button", action.label, { type: "button", id: "act-" + name, title: `${action.hint} (${action.key.toUpperCase()})` });
  button.addEventListener("click", () => play.act(name));
  byId("buttons").append(button);
}
for (const [name, action] of Object.entries(MESSAGE_ACTIONS)) {
  const button = make("button", action.label, { type: "button", title: `(${action.key.toUpperCase()})` });
  button.addEventListener("click", () => play.actOnMessage(name));
  byId("message-actions").append(button);
}

const COMMANDS = {
  play: () => play.play(),
  back: () => play.move(-1),
  forward: () => play.move(1),
  slower: () => play.changeSpeed(-1),
  faster: () => play.changeSpeed(1),
  undo: () => play.history.undo(),
  stop: () => engine.cancel(),
  seed: () => play.set("seed", String(1 + Number(BigInt(play.run.result.seed) % 1000n)), "another seed"),
  violation: () => {
    const broken = play.run.result.checks.find(check => check.verdict === "fail");
    if (broken) play.seek(broken.at ?? play.run.end);
  },
  save: () => saveFile(`${play.run.result.scenario}.yaml`, play.run.scenario),
  copy: event => confirm(event, copyText(play.run.scenario)),
  link: event => {
    confirm(event, toLink(play.game()).then(copyText));
    if (location.protocol === "file:") {
      play.report("This link works on this computer only. For others, put the page on a web server (orrery play --out DIR writes a folder for it), or send the saved YAML.");
    }
  },
  edit: () => play.editor.show(true),
  cancel: () => play.editor.cancel(),
  apply: () => play.editor.apply(),
  reset: () => play.lessons.current ? play.lessons.reset() : play.replace([]),
  several: event => {
    play.several = !play.several;
    event.currentTarget.setAttribute("aria-pressed", play.several);
  },
  find: () => play.search.toggle(),
  hint: () => play.lessons.hint(),
  solve: () => play.lessons.solve(),
  next: () => play.lessons.begin(play.lessons.next().name),
  help: () => byId("help").showModal(),
};

async function confirm(event, copied) {
  const button = event?.currentTarget ?? document.querySelector("[data-do=link]"), label = button.textContent;
  button.textContent = await copied ? "Copied" : "Could not copy";
  setTimeout(() => { button.textContent = label; }, 1500);
}

for (const button of document.querySelectorAll("[data-do]")) {
  button.addEventListener("click", event => COMMANDS[button.getAttribute("data-do")](event));
}

// A button that keeps the focus after a click would take the next Space, which is meant to play or pause.
document.addEventListener("click", event => {
  if (event.detail > 0) /** @type {Element} */ (event.target).closest("button")?.blur();
});

byId("function").addEventListener("change", () => play.panel.drawArguments());
byId("function").addEventListener("keydown", event => {
  if (event.key === "Enter") byId("request").requestSubmit(); // As in a text field.
});
byId("request").addEventListener("focusin", () => play.play(false)); // So that "now" stays the moment that is shown.
byId("request").addEventListener("submit", event => {
  event.preventDefault();
  play.request();
});

byId("bug").addEventListener("change", () => {
  const code = byId("bug").value;
  const words = code ? `plant a bug: ${byId("bug").selectedOptions[0].textContent}` : "remove the bug";
  play.set("system.options.mutant", code === play.panel.ownBug() ? null : code || "none", words);
});

const KEYS = {
  " ": COMMANDS.play, ArrowLeft: event => play.move(event.shiftKey ? -10 : -1), ArrowRight: event => play.move(event.shiftKey ? 10 : 1),
  Home: () => play.seek(0), End: () => play.seek(Infinity), "-": COMMANDS.slower, "+": COMMANDS.faster, m: () => play.nextMessage(),
  o: () => play.nextClient(),
  z: COMMANDS.undo, n: COMMANDS.seed, v: COMMANDS.violation, s: COMMANDS.save, "?": COMMANDS.help, Escape: () => play.select(null),
};
for (const [name, { key }] of Object.entries(SERVER_ACTIONS)) KEYS[key] = () => play.act(name);
for (const [name, { key }] of Object.entries(MESSAGE_ACTIONS)) KEYS[key] = () => play.actOnMessage(name);

document.addEventListener("keydown", event => {
  if (event.ctrlKey || event.metaKey || event.altKey || !play.run || byId("help").open) return;
  const at = /** @type {HTMLElement} */ (event.target);
  if (event.key === "Escape" && at.closest("#request")) focusNode([...play.selected][0]);
  if (at.matches("textarea, select, input[type=text]") || at.matches("button, summary, a") && [" ", "Enter"].includes(event.key)) return;
  const digit = event.code.match(/^Digit([1-9])$/)?.[1] ?? event.key.match(/^[1-9]$/)?.[0];
  if (at.matches("[data-node]") && ["Enter", " "].includes(event.key)) {
    play.select(at.dataset.node, event.shiftKey || undefined);
  } else if (digit && event.key !== "?") {
    play.select(play.run.servers[Number(digit) - 1] ?? null, event.shiftKey || undefined);
  } else if (KEYS[event.key.length === 1 ? event.key.toLowerCase() : event.key]) {
    KEYS[event.key.length === 1 ? event.key.toLowerCase() : event.key](event);
  } else {
    return;
  }
  event.preventDefault();
});

async function begin() {
  if (page.home) byId("seed").after(make("a", "Articles", { href: page.home, class: "label" }));
  engine.ready.then(() => { byId("slow").hidden = !engine.isOld; }, () => {}); // The first call reports a failure.
  const linked = await fromLink(location.hash);
  const isDamaged = !linked && location.hash.length > 1;
  const game = linked ?? page;
  if (!game.scenario) await play.lessons.begin(play.lessons.all.find(({ name }) => name === new URLSearchParams(location.search).get("lesson"))?.name);
  else if (await play.load(game)) {
    if (game.at === undefined) play.seekBeforeFailure();
    const { orrery } = play.run.result;
    if (game.version && game.version !== orrery) play.report(`This link was made with Orrery ${game.version}, and this page has ${orrery}: the run may differ.`);
    if (!isCalm()) play.play(game.at === undefined);
  } else {
    const problem = byId("problem").textContent;
    await play.lessons.begin();
    play.report(`${problem}\nThe page shows the lessons instead.`);
  }
  if (isDamaged) play.report("The link is damaged, so this is the page's own scenario.");
  document.body.classList.remove("starting");
}
begin();
