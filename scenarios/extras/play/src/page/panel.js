// The texts beside the picture: the selection with its actions, what happens, the checks, the changes, and the scenario.
class Panel {
  constructor(play) {
    this.play = play;
    this.words = null;
  }

  arrange(run, parting) {
    this.run = run;
    this.words = new Words(run, run.faults);
    const shown = new Set(run.rows);
    this.story = run.events.filter(event => ["crash", "restart", "fault", "heal", "violation"].includes(event.k)
      || event.k === "note" && !event.disk && shown.has(event.n) || event.role !== undefined && shown.has(event.n));
    this.storyKey = null;
    this.drawChecks(run);
    this.drawScenario(run);
    this.drawChanges(run);
    this.drawBugs();
    this.drawParting(parting);
    this.drawSelection();
  }

  // --- the selection ---

  drawSelection() {
    const { play } = this;
    const nodes = [...play.selected], { message } = play;
    byId("hint").hidden = nodes.length > 0 || message !== null;
    byId("actions").hidden = nodes.length === 0;
    byId("message-actions").hidden = message === null;
    byId("request").hidden = play.facts.operations.length === 0 || nodes.length !== 1 || !this.run.clients.includes(nodes[0]);
    if (message) {
      byId("selected").textContent = message.type;
      byId("about").textContent = play.named(`from ${message.from} to ${message.to}, sent at ${seconds(message.at)} s. ${this.fates(message)}`);
    } else {
      byId("selected").textContent = nodes.length ? play.named(list(nodes)) : "Nothing selected";
      byId("about").textContent = "";
    }
    for (const [name, action] of Object.entries(SERVER_ACTIONS)) {
      byId("act-" + name).hidden = action.role !== undefined && !(nodes.every(node => this.run.servers.includes(node)) && this.run.hasRole(action.role));
    }
    this.fieldsKey = null;
  }

  // Disables the actions that cannot work at this moment, and says why if none can.
  drawActions() {
    const { play } = this, nodes = [...play.selected];
    if (nodes.length === 0) return;
    for (const name of Object.keys(SERVER_ACTIONS)) byId(`act-${name}`).disabled = play.obstacle(name, nodes) !== "";
    byId("send").disabled = play.requestObstacle() !== "";
    setText(byId("about"), play.obstacle("cut", nodes));
  }

  // Offers the operations that clients can be asked for, each with example arguments.
  drawFunctions() {
    byId("function").replaceChildren(...this.play.facts.operations.map(({ f }) => make("option", f)));
    this.drawArguments();
  }

  drawArguments() {
    const example = this.play.facts.operations.find(({ f }) => f === byId("function").value) ?? {};
    for (const name of /** @type {const} */ (["key", "value"])) {
      byId("with-" + name).hidden = example[name] === undefined;
      byId(name).value = example[name] ?? "";
      byId(name).size = Math.min(32, Math.max(4, byId(name).value.length + 1));
    }
    this.drawSteps(example.value ?? "");
  }

  // Offers the steps of the example, if it is a transaction, to be added to the value.
  drawSteps(example) {
    const steps = [...example.matchAll(/\[(\w+), /g)].map(([, f]) => f);
    byId("steps").replaceChildren(...steps.map(f => {
      const button = make("button", `+ ${{ r: "read", w: "write" }[f] ?? f}`, { type: "button", title: "Add this step to the transaction" });
      button.addEventListener("click", () => { byId("value").value = withStep(byId("value").value, f); });
      return button;
    }));
  }

  fates(message) {
    return message.fates.map(fate => fate.lost ? `Lost: ${this.words.loss(fate.why)}.` : fate.at === Infinity ? "Still on its way at the end."
      : `Arrives after ${durationText(fate.at - message.at)}.`).join(" ");
  }

  // The fields of the selected server, or the content of the selected message.
  drawFields(state) {
    const { play } = this;
    const [node] = play.selected;
    const fields = play.message ? Object.entries(play.message.event.body ?? {})
      : play.selected.size === 1 ? Object.entries(state.nodes.get(node) ?? {}).filter(([name]) => name !== "log").map(([name, [value]]) => [name, value]) : [];
    const key = JSON.stringify(fields);
    if (key === this.fieldsKey) return;
    this.fieldsKey = key;
    byId("fields").replaceChildren(...fields.slice(0, 12).map(([name, value]) => {
      const field = make("div", "");
      field.append(make("dt", play.named(name)), make("dd", brief(play.named(this.run.words(name, value)), 90) || "none"));
      return field;
    }));
  }

  // --- what happens ---

  // Shows the events before a moment, the latest first.
  drawStory(count) {
    const last = this.run.events[count - 1]?.i ?? 0;
    let low = 0, high = this.story.length;
    while (low < high) {
      const middle = (low + high) >> 1;
      if (this.story[middle].i <= last) low = middle + 1; else high = middle;
    }
    if (low === this.storyKey) return;
    this.storyKey = low;
    byId("story").replaceChildren(...this.story.slice(Math.max(0, low - 7), low).reverse().map(event => {
      const item = make("li", "", { class: event.k });
      const button = make("button", this.tell(event), { type: "button", class: "event", title: "Show this moment" });
      button.addEventListener("click", () => this.play.seek(event.t));
      item.append(make("time", seconds(event.t)), button);
      return item;
    }));
  }

  tell(event, words = this.words) {
    return this.play.named(event.k === "note" ? `${event.n}: ${spelled(event.event)}${event.d ? ", " + pairs(event.d) : ""}` : event.k === "fault" ? event.what
      : this.run.nameCommands(words.of(event)));
  }

  // --- the checks ---

  // The thresholds and the expected failure of a lesson are its goal, which has its own place.
  drawChecks(run) {
    const { result } = run, isLesson = this.play.lessons.current !== null;
    const limits = (isLesson ? [] : result.thresholds).map(one => ({ ...one, name: `${one.name} ${one.limit}`, message: `the value is ${one.value}` }));
    this.checks = [...result.checks, ...limits].map(check => {
      const message = this.play.named(run.nameCommands(check.message));
      const item = make("li", "", { title: check.notExercised ? `not exercised: ${check.notExercised}` : message });
      item.append(make("span", "", { class: "sign" }), make("span", check.name));
      return { ...check, message, item, when: check.verdict === "fail" ? check.at ?? run.end : run.end };
    });
    byId("checks").replaceChildren(...this.checks.map(check => check.item));
    const hasFailed = this.checks.some(isFailed);
    const isGoalMet = result.expect === "pass" ? result.thresholds.every(one => one.verdict === "pass") : result.expected;
    const isOpen = !hasFailed && !isGoalMet && this.play.lessons.hasGoal(run);
    const [tone, words] = isOpen ? ["", "goal not reached"]
      : result.expected ? [result.verdict, result.verdict === "pass" ? "✓ pass" : "✗ expected failure"]
        : result.verdict === "inconclusive" ? ["", "? inconclusive"] : ["fail", "✗ fail"];
    byId("verdict").className = "badge " + tone;
    byId("verdict").textContent = words;
    byId("broken").hidden = !hasFailed && (result.expected || isOpen); // Here, so that nothing moves at the moment of the violation.
  }

  // A check is green until the moment that breaks it.
  drawVerdicts(time) {
    const failed = this.checks.filter(isFailed).sort((one, other) => one.when - other.when);
    const broken = failed.filter(check => time >= Math.min(check.when, this.run.end) || check.limit);
    for (const check of this.checks) {
      const state = broken.includes(check) ? "fail" : check.notExercised ? "idle" : check.verdict === "inconclusive" ? "unknown" : "pass";
      if (check.item.className === state) continue;
      check.item.className = state;
      check.item.firstChild.textContent = { fail: "✗", unknown: "?", idle: "–", pass: "✓" }[state];
    }
    const [first] = failed;
    byId("broken").classList.toggle("later", !broken.includes(first));
    setText(byId("broken"), !first ? this.run.result.words : broken.includes(first) ? `${first.name} is violated: ${first.message.split("\n", 1)[0]}`
      : `${first.name} will be violated at ${(first.when / 1e9).toFixed(2)} s. Press V to go there.`);
  }

  // --- the scenario and its changes ---

  drawScenario(run) {
    const known = new Set(this.play.original.split("\n"));
    byId("scenario").replaceChildren(...run.scenario.trimEnd().split("\n").map(line => make("span", line + "\n", known.has(line) ? {} : { class: "added" })));
  }

  drawChanges(run) {
    const { changes } = this.play;
    const unmet = run.result.neverFired;
    byId("no-changes").hidden = changes.length > 0;
    byId("reset").hidden = changes.length === 0 && !this.play.lessons.isEdited();
    byId("changes").replaceChildren(...changes.map(change => {
      const item = make("li", "");
      const missed = isSuperseded(change, changes) ? ""
        : change.message && unmet.some(words => words.includes(change.message)) ? "this message is no longer sent"
          : change.at > run.end ? "the run ends before this change" : "";
      const text = change.words.replace(/^.*?(?=, (?:key|value) |$)/, start => this.play.named(start)); // The reader's own arguments stay as typed.
      const undo = make("button", "×", { type: "button", class: "undo", "aria-label": `Undo: ${text}`, title: "Undo" });
      undo.addEventListener("click", () => this.play.takeBack(change));
      const words = make("button", text, { type: "button", class: "event" });
      words.addEventListener("click", () => this.play.seek(change.at ?? 0));
      item.append(make("time", change.at === undefined ? "" : seconds(change.at)), words, undo);
      if (missed) item.append(make("em", missed));
      return item;
    }));
  }

  // Returns the code of the bug that the scenario itself has; empty if it has none.
  ownBug() {
    return this.play.original.match(/^system: .*\bmutant: (\w+)/m)?.[1] ?? "";
  }

  drawBugs() {
    const { bugs } = this.play.facts;
    const change = this.play.changes.find(one => one.setting === "system.options.mutant");
    const planted = change ? change.line.split("=")[1].replace(/^none$/, "") : this.ownBug();
    byId("bugs").hidden = bugs.length === 0;
    byId("bug").replaceChildren(make("option", "none", { value: "" }),
      ...bugs.map(bug => make("option", `${bug.description} (breaks ${bug.breaks})`, { value: bug.code })));
    byId("bug").value = planted;
    this.play.search.draw();
  }

  // Names the first events of both runs that differ for a reader. Timers alone tell little.
  drawParting(parting) {
    const note = byId("parting");
    note.hidden = !parting;
    if (!parting) return;
    const { before, index, at } = parting;
    const told = (run, words) => run.events.slice(index, index + 500).filter(event => !event.k.startsWith("timer.")).map(event => this.tell(event, words));
    const now = told(this.run, this.words), then = told(before, new Words(before, before.faults));
    const first = Math.max(0, now.findIndex((text, place) => text !== then[place]));
    const jump = make("button", `${seconds(at)} s`, { type: "button", class: "event" });
    jump.addEventListener("click", () => this.play.seek(at));
    note.replaceChildren("The runs diverge at ", jump, `. Now: ${now[first] ?? "the run has ended"}. Before: ${then[first] ?? "the run had ended"}.`);
  }
}
