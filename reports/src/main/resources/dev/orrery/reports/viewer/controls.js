// Buttons, keys, the pointer, and links to the state of the viewer.
function control(viewer, comparison) {
  const { canvas } = viewer;
  let playing = null;

  const play = () => {
    clearInterval(playing);
    playing = playing ? null : setInterval(() => viewer.step(1), 1000 / pace());
    byId("play").textContent = playing ? "❚❚ pause" : "▶ play";
  };
  const pace = () => 2 ** (byId("speed").valueAsNumber - 1);
  const copy = async (text, button) => {
    const label = button.textContent;
    button.textContent = await copyText(text) ? "Copied" : "Could not copy";
    setTimeout(() => { button.textContent = label; }, 1500);
  };
  const button = name => document.querySelector(`[data-do=${name}]`);
  const actions = {
    first: () => viewer.go(viewer.trace.first),
    last: () => viewer.go(viewer.trace.last),
    previous: () => viewer.step(-1),
    next: () => viewer.step(1),
    play,
    command: () => copy(viewer.run.command, button("command")),
    playing: () => copy(playCommand(viewer.run, viewer.selected.t), button("playing")),
    link: () => viewer.run.isOfThisPage && copy(location.href.split("#")[0] + permalink(viewer), button("link")),
    mermaid: () => copy(mermaid(viewer.view, viewer.index.nodes, viewer.words), button("mermaid")),
    help: () => byId("help").showModal(),
    compare: () => byId("other").click(),
  };
  for (const one of document.querySelectorAll("[data-do]")) one.addEventListener("click", actions[one.getAttribute("data-do")]);

  const pasts = ["", "past", "chain"];
  const cause = () => viewer.selected.cause && viewer.go(viewer.selected.cause);
  const keys = {
    ArrowDown: event => viewer.step(event.shiftKey ? 10 : 1), ArrowRight: event => viewer.step(event.shiftKey ? 10 : 1),
    ArrowUp: event => viewer.step(event.shiftKey ? -10 : -1), ArrowLeft: event => viewer.step(event.shiftKey ? -10 : -1),
    Home: actions.first, End: actions.last, " ": play, Enter: cause,
    v: () => viewer.violation(1), V: () => viewer.violation(-1),
    s: () => viewer.suspect(1), S: () => viewer.suspect(-1),
    c: () => viewer.choosePast(pasts[(pasts.indexOf(byId("past").value) + 1) % pasts.length]),
    h: () => viewer.choose({ routine: !viewer.filter.chosen.routine }),
    k: () => viewer.choose({ clients: !viewer.filter.chosen.clients }),
    t: () => viewer.toScale(!viewer.view.byTime),
    "+": () => viewer.zoom(0.5), "-": () => viewer.zoom(2),
    "/": () => byId("search").focus(), "?": actions.help, b: () => comparison.blink(), l: actions.link, m: actions.mermaid, p: actions.playing,
    Escape: () => viewer.choose({ routine: viewer.filter.isSmall, clients: true, text: "", node: "", past: null }),
  };
  document.addEventListener("keydown", event => {
    const box = byId("stage").getBoundingClientRect();
    const isInSight = box.top < innerHeight * 0.6 && box.bottom > innerHeight * 0.3;
    const isTyping = event.target instanceof Element && event.target.matches("input:not([type=checkbox]), select, textarea");
    const isPressing = event.target instanceof Element && event.target.matches("button, a, input, summary") && (event.key === " " || event.key === "Enter");
    const isScrolling = /^(Arrow.*|Home|End| )$/.test(event.key) && !byId("stage").contains(document.activeElement);
    if (event.key === "Escape" && isTyping) canvas.focus();
    if (!isInSight || isScrolling || isTyping || isPressing || byId("help").open || event.ctrlKey || event.metaKey || event.altKey || !keys[event.key]) return;
    event.preventDefault();
    keys[event.key](event);
  });

  canvas.addEventListener("wheel", event => {
    if (event.ctrlKey) viewer.zoom(event.deltaY > 0 ? 1.25 : 0.8);
    else if (!viewer.scroll(event.deltaMode === 1 ? event.deltaY * 25 : event.deltaY)) return; // Then the page scrolls.
    event.preventDefault();
  }, { passive: false });
  canvas.addEventListener("click", event => viewer.select(viewer.diagram.at(event.offsetX, event.offsetY), false));
  canvas.addEventListener("pointermove", event => {
    const { step } = viewer.diagram.at(event.offsetX, event.offsetY);
    if (viewer.diagram.hovered !== step) {
      viewer.diagram.hovered = step;
      viewer.refresh(false);
    }
  });

  byId("other").addEventListener("change", () => byId("other").files[0] && comparison.open(byId("other").files[0]));
  byId("scrub").addEventListener("input", () => viewer.goTo(byId("scrub").valueAsNumber / 10000 * viewer.index.end));
  byId("speed").addEventListener("input", () => {
    byId("pace").textContent = `${pace()} steps/s`;
    if (playing) { play(); play(); }
  });
  byId("goto").addEventListener("change", () => viewer.goToStep(byId("goto").valueAsNumber));
  byId("search").addEventListener("input", () => viewer.choose({ text: byId("search").value }));
  byId("node").addEventListener("change", () => viewer.choose({ node: byId("node").value }));
  byId("past").addEventListener("change", () => viewer.choosePast(byId("past").value));
  byId("routine").addEventListener("change", () => viewer.choose({ routine: byId("routine").checked }));
  byId("clients").addEventListener("change", () => viewer.choose({ clients: byId("clients").checked }));
  byId("bytime").addEventListener("change", () => viewer.toScale(byId("bytime").checked));

  const resize = () => viewer.resize();
  new ResizeObserver(resize).observe(canvas);
  matchMedia("(prefers-color-scheme: dark)").addEventListener("change", resize);
}

// Returns the state of the viewer as the fragment of a URL.
function permalink(viewer) {
  const { routine, clients, text, node, past } = viewer.filter.chosen;
  const parts = { t: viewer.selected.t, e: viewer.selected.i, f: node, q: text, h: routine === viewer.filter.isSmall ? "" : Number(routine), k: clients ? "" : 0,
    past: past ? `${past.kind}:${past.of}` : "", scale: viewer.view.byTime ? viewer.view.scale : "" };
  return "#" + new URLSearchParams(Object.entries(parts).filter(([, value]) => value !== ""));
}

// Restores the state from the fragment of a URL. Returns false if it holds none.
async function follow(viewer, hash) {
  const parts = new URLSearchParams(hash.slice(1));
  if (parts.has("step")) {
    await viewer.goToStep(Number(parts.get("step")));
    return true;
  }
  if (!parts.has("e") && !parts.has("t")) return false;
  const [kind, of] = (parts.get("past") ?? "").split(":");
  viewer.filter.set({ routine: parts.has("h") ? parts.get("h") === "1" : undefined, clients: parts.get("k") !== "0", text: parts.get("q") ?? "", node: parts.get("f") ?? "" });
  viewer.view.byTime = parts.has("scale");
  byId("bytime").checked = viewer.view.byTime;
  if (viewer.view.byTime) viewer.view.scale = Number(parts.get("scale"));
  if (kind) {
    await viewer.go(Number(of));
    await viewer.choosePast(kind);
  }
  await (parts.has("e") ? viewer.go(Number(parts.get("e")), { centered: true }) : viewer.goTo(Number(parts.get("t"))));
  viewer.choose({});
  return true;
}

// Returns the command that opens a run in the browser at a moment, in place of the one that reproduces it. It names the folder of this page,
// which has the executed faults. The folder of a served page or of a compared run is unknown.
function playCommand({ command, isOfThisPage }, time) {
  const at = ` --at ${(time / 1e9).toFixed(3)}s`;
  const folder = decodeURIComponent(location.pathname).replace(/\/[^/]*$/, "").replaceAll("'", "'\\''");
  return isOfThisPage && location.protocol === "file:" ? `${command.split(" run ")[0]} play '${folder}'${at}` : command.replace(" run ", " play ") + at;
}
