// The game: a scenario, the changes that were made to it, and the moment that is shown. Every change runs the whole scenario again.
class Play {
  static SPEEDS = [1 / 200, 1 / 100, 1 / 50, 1 / 20, 1 / 10, 1 / 5, 1 / 2, 1, 2];

  constructor(engine) {
    this.engine = engine;
    this.selected = new Set();
    this.message = null;
    this.changes = [];
    this.time = 0;
    this.paused = true;
    this.speed = null;
    this.several = false; // Whether each further node is added to the selected ones.
    this.hasShortNames = false; // Lessons and figures use the names of the articles. Other scenarios keep the names that `orrery run` prints.
    this.ticket = 0;
    this.history = new GameHistory(game => game.scenario === this.scenario ? this.replace(game.changes) : this.load(game));
    this.cluster = new Cluster(byId("cluster"), this);
    this.lanes = new Lanes(byId("lanes"), byId("scrub"), this);
    this.panel = new Panel(this);
    this.editor = new Editor(this);
    this.lessons = new Lessons(byId("lesson-texts").textContent, this);
    this.search = new BugSearch(byId("find"), this);
  }

  // Begins with a scenario, which may be an edited lesson. Returns true on success, and otherwise the result of compute.
  async load({ scenario, changes = [], at = undefined, hasShortNames = false, lesson = undefined }) {
    const original = await this.compute(scenario, []);
    if (!original) return original;
    const run = changes.length > 0 ? await this.compute(scenario, changes) : original;
    if (!run) return run;
    this.scenario = scenario;
    this.lessons.choose(lesson);
    this.hasShortNames = hasShortNames;
    this.original = original.scenario;
    this.message = null;
    this.speed = null;
    this.time = at ?? 0;
    this.selected.clear();
    this.show(run);
    if (at === undefined) this.seek(this.beginning());
    this.panel.drawFunctions();
    await this.keep();
    return true;
  }

  // Runs a scenario with changes. Returns null, and reports its errors, if it is invalid; false if the user stopped it;
  // undefined if a later call has replaced this one.
  async compute(scenario, changes) {
    if (document.body.classList.contains("busy") || this.search.isRunning) this.engine.cancel();
    const ticket = ++this.ticket;
    const waiting = setTimeout(() => document.body.classList.add("busy"), 250);
    try {
      const { result, trace } = await this.engine.call("run", scenario, linesOf(changes));
      const [text, isValid] = result.split("\0");
      const facts = isValid && JSON.parse((await this.engine.call("facts", text)).result);
      if (ticket !== this.ticket) return undefined;
      this.report(isValid ? "" : result);
      return isValid ? Object.assign(new Run(result, trace), { facts, changes }) : null;
    } catch (failure) {
      if (ticket !== this.ticket) return undefined;
      this.report(failure.message);
      return failure.name === "AbortError" ? false : null;
    } finally {
      clearTimeout(waiting);
      if (ticket === this.ticket) document.body.classList.remove("busy");
    }
  }

  // Shows a run, beside the one before it.
  show(run, before = null) {
    const index = before ? run.partsFrom(before) : -1;
    const parting = index < 0 ? null : { before, index, at: (run.events[index] ?? before.events[index]).t };
    this.run = run;
    this.facts = run.facts;
    this.changes = run.changes;
    this.time = Math.min(this.time, run.end);
    if (this.message) this.message = run.messages.find(({ id }) => id === this.message.id) ?? null;
    // A usual message takes about half a second.
    this.speed ??= Play.SPEEDS.reduce((best, speed) => speed * 0.5e9 <= run.latency ? speed : best, Play.SPEEDS[0]);
    this.cluster.arrange(run);
    this.lanes.arrange(run, parting);
    this.panel.arrange(run, parting);
    this.lessons.draw(run);
    this.editor.show(false);
    byId("name").textContent = spelled(run.result.scenario, true);
    byId("description").textContent = run.result.description;
    byId("short-names").hidden = !this.hasShortNames;
    byId("seed").textContent = "seed " + run.result.seed.replace(/^0x0*(?=.)/, "0x");
    document.title = `${spelled(run.result.scenario, true)} · Orrery`;
    if (run.isCut) this.report(`This run is too long for the page, which shows only its first ${(run.end / 1e9).toFixed(1)} s. The checks cover the whole run.`);
    this.drawSpeed();
    this.draw();
  }

  // Returns the time half a real second before the first message between servers or, if they send none, to a client: until then, they only wait.
  beginning() {
    const { messages, servers } = this.run;
    const sent = messages.filter(({ from, to }) => from !== to && servers.includes(from));
    const first = sent.find(({ to }) => servers.includes(to)) ?? sent[0];
    return first ? Math.max(0, first.at - 0.5e9 * this.speed) : 0;
  }

  report(problem) {
    byId("problem").hidden = problem === "";
    byId("problem").textContent = problem;
  }

  /** Returns a text about the run with the names that the reader knows. @param {string} text */
  named(text) {
    return this.hasShortNames ? shortName(text) : text;
  }

  // Returns the rank of a role, which decides how it is drawn.
  rank(role) {
    return role === "down" ? "down" : this.facts.ranks[role] ?? (role ? "other" : "unknown");
  }

  // Returns the moment of a violation. Those found after the run belong to the operation that shows them.
  momentOf(violation) {
    return this.run.result.checks.find(check => check.name === violation.prop)?.at ?? violation.t;
  }

  draw() {
    const count = this.run.countAt(this.time), state = this.run.after(count);
    this.cluster.draw(this.time, state);
    this.lanes.draw(this.time);
    this.panel.drawVerdicts(this.time);
    this.panel.drawStory(count);
    this.panel.drawFields(state);
    this.panel.drawActions();
    byId("now").textContent = seconds(this.time) + " s";
  }

  // --- time ---

  play(isPlaying = this.paused) {
    if (!this.run) return;
    if (isPlaying && this.time >= this.run.end) this.time = this.beginning();
    this.paused = !isPlaying;
    byId("play").textContent = isPlaying ? "❙❙ Pause" : "▶ Play";
    let last = null;
    const step = now => {
      if (this.paused || this.step !== step) return;
      if (last !== null) this.time += Math.min(100, now - last) * 1e6 * this.speed;
      last = now;
      if (this.time >= this.run.end) {
        this.time = this.run.end;
        this.play(false);
      }
      this.draw();
      requestAnimationFrame(step);
    };
    this.step = step;
    if (isPlaying) requestAnimationFrame(step);
    else this.draw();
  }

  seek(time) {
    this.time = Math.max(0, Math.min(time, this.run.end));
    this.draw();
  }

  // Goes to a few messages before the first violation, if there is one.
  seekBeforeFailure() {
    const broken = this.run.result.checks.find(isFailed);
    if (broken) this.seek((broken.at ?? this.run.end) - 20 * this.run.latency);
  }

  // Goes to the next or previous moment at which something happens.
  move(steps) {
    this.play(false);
    const { events } = this.run;
    let index = this.run.countAt(this.time) - 1;
    for (let left = Math.abs(steps); left > 0; left--) {
      const from = events[index]?.t ?? -1;
      while (events[index] && events[index].t === from) index += Math.sign(steps);
      index = Math.max(0, Math.min(events.length - 1, index));
    }
    this.seek(events[index].t);
  }

  changeSpeed(by) {
    const index = Play.SPEEDS.indexOf(this.speed) + by;
    this.speed = Play.SPEEDS[Math.max(0, Math.min(Play.SPEEDS.length - 1, index))];
    this.drawSpeed();
  }

  drawSpeed() {
    byId("speed").textContent = this.speed < 1 ? `1/${Math.round(1 / this.speed)}×` : `${this.speed}×`;
  }

  // --- touching ---

  // Selects a node, adds it to the selected ones or removes it from them; null selects nothing.
  select(node, add = this.several && node !== null) {
    const had = this.selected.has(node);
    if (!add) this.selected.clear();
    if (node && !(had && add)) this.selected.add(node);
    else this.selected.delete(node);
    this.message = null;
    this.panel.drawSelection();
    this.draw();
  }

  selectMessage(message) {
    if (!message) return;
    this.play(false);
    this.selected.clear();
    this.message = message;
    this.panel.drawSelection();
    this.draw();
  }

  // Selects the next message that is on its way.
  nextMessage() {
    const flying = this.run.messagesAt(this.time).filter(({ from, to }) => from !== to);
    this.selectMessage(flying[(flying.findIndex(({ id }) => id === this.message?.id) + 1) % flying.length]);
  }

  // Returns when a change that is made now takes effect: at the next full millisecond.
  timeOfChange() {
    return Math.ceil(this.time / 1e6) * 1e6;
  }

  // Returns why a client cannot be asked for an operation at this moment; empty if it can. A run can continue after the scenario's duration.
  requestObstacle() {
    if (this.time >= this.run.end) return "The run has ended. Go back in time to change it.";
    return this.timeOfChange() >= this.facts.duration ? `You cannot add a request after ${seconds(this.facts.duration)} s. Go back in time.` : "";
  }

  // Returns why an action cannot work at this moment; empty if it can.
  obstacle(name, nodes) {
    const action = SERVER_ACTIONS[name], state = this.run.after(this.run.countAt(this.time));
    if (this.time >= this.run.end) return "The run has ended. Go back in time to change it.";
    if (this.timeOfChange() > this.facts.faultsUntil) return `You cannot add a fault after ${seconds(this.facts.faultsUntil)} s. Go back in time.`;
    if (action.one && nodes.length > 1) return "Select only one server.";
    if (!action.whileDown && nodes.every(node => state.role(node) === "down")) return "Select a node that is running.";
    return name === "expire" && !state.timers.has(nodes[0]) ? "This node has no timer." : "";
  }

  act(name, nodes = [...this.selected]) {
    if (nodes.length === 0 || byId("act-" + name).hidden) return;
    this.report(this.obstacle(name, nodes));
    if (!byId("problem").hidden) return;
    const timer = this.run.after(this.run.countAt(this.time)).timers.get(nodes[0])?.timer;
    this.change(serverChange(name, nodes, this.time, { length: byId("length").value, timer }));
  }

  // Asks the selected client for the operation in the form. Time stands still, so that another client can be asked at the same moment.
  async request() {
    this.report(this.requestObstacle());
    if (!byId("problem").hidden) return;
    const [client] = this.selected, f = byId("function").value;
    const { key, value } = this.facts.operations.find(operation => operation.f === f);
    const change = operationChange(client, this.time, { f, key: key && byId("key").value, value: value && byId("value").value });
    if (await this.replace([...this.changes, change])) {
      byId("value").value = successor(byId("value").value);
      byId("play").focus();
    }
  }

  // Selects the next client, and moves the focus to the form for its operation.
  nextClient() {
    const clients = this.run.clients.filter(client => this.cluster.places.has(client));
    if (this.facts.operations.length === 0 || clients.length === 0) return;
    this.select(clients[(clients.findIndex(client => this.selected.has(client)) + 1) % clients.length], false);
    byId("function").focus();
  }

  actOnMessage(name) {
    if (this.message) this.change(messageChange(name, this.message, this.run.latency));
  }

  // Changes a setting of the scenario; null gives it back its own value.
  set(setting, value, words) {
    const others = this.changes.filter(change => change.setting !== setting);
    return this.replace(value === null ? others : [...others, settingChange(setting, value, words)]);
  }

  // Makes a change, and shows what follows from it.
  async change(change) {
    await this.replace([...this.changes, change], !isCalm());
  }

  takeBack(change) {
    return this.replace(this.changes.filter(other => other !== change));
  }

  // Runs the scenario with other changes. Keeps the present ones if it is invalid with them.
  async replace(changes, thenPlays = false) {
    this.changes = changes;
    const run = await this.compute(this.scenario, changes);
    if (run) {
      this.show(run, this.run);
      if (thenPlays && this.paused) this.play(true);
      await this.keep();
    } else if (run !== undefined) {
      this.changes = this.run.changes;
      this.panel.drawBugs();
    }
    return Boolean(run);
  }

  // Keeps the game for its lesson, and in the browser's history.
  async keep() {
    const game = this.game();
    this.lessons.keep(game);
    await this.history.keep(game);
  }

  game() {
    return { version: this.run.result.orrery, scenario: this.scenario, changes: this.changes, at: Math.round(this.time), hasShortNames: this.hasShortNames,
      lesson: this.lessons.current?.name };
  }
}

// Returns an argument for the next operation, so that each value is written once: a2 after a1.
function successor(value) {
  return value.replace(/\b([a-z]+)(\d+)\b/g, (_, letters, number) => letters + (Number(number) + 1));
}
