// The lessons: scenarios with a goal, which is reached when the run ends as the scenario expects.
//
// Comments at the top of a lesson have a hint, an explanation for the reached goal, what to read, how long faults last unless the reader chooses, and
// a solution: the words and the line of each change. They also have the actions that the explanation is about ("cause"), and the range of
// the number of nodes that these must hit at the same time ("nodes").
class Lessons {
  static STORE = "orrery-lessons";
  static GAMES = "orrery-games";

  constructor(text, play) {
    this.play = play;
    this.all = text.split(/^=== /m).filter(part => part.trim()).map(part => {
      const [name] = part.split("\n", 1), scenario = part.slice(name.length + 1);
      const comment = key => [...scenario.matchAll(new RegExp(`^# ${key}: (.*)$`, "gm"))].map(found => found[1]);
      const solution = comment("solution").map(one => one.split(" | ")).map(([words, line]) => ({ words, line, at: momentOf(line) }));
      return { name, scenario, length: { "the rest of the run": "" }[comment("faults last")[0]] ?? "2s", hint: comment("hint")[0] ?? "",
        explanation: comment("explanation").join(" "), read: comment("read")[0] ?? "", solution,
        causes: comment("cause")[0]?.split(", ") ?? [], nodes: (comment("nodes")[0] ?? "1..Infinity").split("..").map(Number) };
    });
    this.current = null;
    this.won = new Set(recall(Lessons.STORE) ?? []);
    this.games = recall(Lessons.GAMES, "sessionStorage") ?? {};
  }

  // Begins a lesson, by default the first one, with the changes that were made to it before.
  async begin(name = this.all[0].name) {
    const kept = this.games[name];
    const isLoaded = kept ? await this.play.load({ ...kept, at: undefined, lesson: name }) : null;
    if (isLoaded) this.play.play(!isCalm());
    else if (isLoaded === null || (isLoaded === false && !this.play.run)) await this.reset(name); // A stopped run keeps the changes.
  }

  // Begins a lesson anew, without changes and edits.
  async reset(name = this.current.name) {
    const { scenario } = this.all.find(lesson => lesson.name === name);
    if (await this.play.load({ scenario, hasShortNames: true, lesson: name })) this.play.play(!isCalm());
  }

  // Makes the lesson with a name the current one, if there is such a lesson.
  choose(name) {
    const current = this.all.find(lesson => lesson.name === name) ?? null;
    if (current && current !== this.current) byId("length").value = current.length;
    this.current = current;
  }

  isEdited() {
    return this.current !== null && this.current.scenario !== this.play.scenario;
  }

  hasGoal({ result }) {
    return this.current !== null && (result.thresholds.length > 0 || result.expect !== "pass");
  }

  // Returns whether a run has the cause that the explanation gives, and no other.
  isExplained({ changes, faults }) {
    const { causes, nodes: [least, most] } = this.current;
    const hitAt = time => new Set(faults.filter(({ at, until }) => at === time || at < time && time < (until ?? Infinity)).flatMap(({ nodes }) => nodes)).size;
    const hit = Math.max(0, ...faults.map(({ at }) => hitAt(at)));
    const actions = changes.filter(({ line }) => !/^(seed=|workload\.operations)/.test(line)).map(({ line }) => actionOf(line));
    return !this.isEdited() && hit >= least && hit <= most && actions.every(action => causes.includes(action));
  }

  keep(game) {
    if (!this.current) return;
    this.games[this.current.name] = game;
    remember(Lessons.GAMES, this.games, "sessionStorage");
  }

  // Shows all lessons, and the goal of the present one.
  draw(run) {
    const { current } = this, { result } = run;
    const goals = result.thresholds.map(({ name, limit, value, verdict }) => ({ done: verdict === "pass", words: `${spelled(name)} ${inWords(limit)}`, value: rounded(value) }));
    if (result.expect !== "pass") {
      const isBroken = result.checks.some(check => check.name === result.expect && check.verdict === "fail");
      goals.push({ done: isBroken, words: `violate the check ${result.expect}`, value: isBroken ? "violated" : "it holds" });
    }
    const isWon = this.hasGoal(run) && result.expected, isExplained = isWon && this.isExplained(run);
    if (isWon && !this.won.has(current.name)) {
      this.won.add(current.name);
      remember(Lessons.STORE, [...this.won]);
    }
    byId("goal").hidden = !this.hasGoal(run);
    byId("goal").classList.toggle("won", isWon);
    byId("goals").replaceChildren(...goals.map(goal => make("li", `${goal.done ? "✓" : "○"} ${goal.words} (${goal.value})`, { class: goal.done ? "done" : "" })));
    byId("won").hidden = byId("next").hidden = !isWon;
    byId("next").hidden ||= !this.next();
    byId("show-hint").hidden = byId("solve").hidden = isExplained || !current?.hint;
    byId("explanation").textContent = isExplained ? `${current.explanation} Further reading: ${current.read}.`
      : isWon ? "Your run differs from the one that this lesson explains. Choose Show me to see that run." : "";
    byId("read").textContent = "";
    this.drawList();
  }

  drawList() {
    const list = byId("lessons"), hadFocus = list.contains(document.activeElement);
    list.replaceChildren(...this.all.map(({ name }) => {
      const isCurrent = this.current?.name === name;
      const words = spelled(name, true);
      const button = make("button", words, { type: "button", ...(isCurrent ? { "aria-current": "true" } : {}) });
      if (this.won.has(name)) {
        button.className = "won";
        button.setAttribute("aria-label", `${words}, reached`);
      }
      button.addEventListener("click", () => this.begin(name));
      return button;
    }));
    const current = /** @type {HTMLElement} */ (list.querySelector("[aria-current]"));
    if (current) list.scrollLeft = current.offsetLeft - list.clientWidth / 2;
    if (hadFocus) current?.focus();
  }

  next() {
    return this.current && this.all[this.all.indexOf(this.current) + 1];
  }

  hint() {
    byId("read").textContent = this.current.hint;
  }

  async solve() {
    if (this.isEdited()) await this.reset();
    await this.play.replace(this.current.solution);
    this.play.seek(this.current.solution[0].at - 2e8);
    if (!isCalm()) this.play.play(true);
  }
}

// Returns the fault in the line of a change and what it hits, such as "pause client"; empty for other changes.
function actionOf(line) {
  const [, kind] = line.match(/^faults\.\+=\{([\w-]+)/) ?? [];
  return kind ? `${line.includes("disk: wipe") ? "wipe" : kind} ${/\bc\d/.test(line) ? "client" : "server"}` : "";
}

// Returns a name as words.
function spelled(name, isTitle = false) {
  const words = name.replaceAll("-", " ");
  return isTitle ? words[0].toUpperCase() + words.slice(1) : words;
}

// Returns a limit, such as ">= 2", as people say it of events: "at least twice".
function inWords(limit) {
  const [, least] = limit.match(/^>= (\d+)$/) ?? [];
  if (least) return `at least ${{ 1: "once", 2: "twice" }[least] ?? `${least} times`}`;
  return spaced(limit.replace(/^> (\d+m?s)$/, "for more than $1").replace(">=", "≥").replace("<=", "≤"));
}

// Returns a measured value without more digits than a reader needs.
function rounded(value) {
  return spaced(value.replace(/^(\d+\.\d)\d+/, "$1"));
}

// Returns the time of a fault in nanoseconds.
function momentOf(line) {
  const [, number, unit] = line.match(/at: ([\d.]+)(ms|s)\b/) ?? [0, 0, "s"];
  return number * { ms: 1e6, s: 1e9 }[unit];
}
