// The lessons: scenarios with a goal, which is reached when the run ends as the scenario expects.
//
// Comments at the top of a lesson have a hint, an explanation for the reached goal, what to read, how long faults last unless the reader chooses, and
// a solution: the words and the line of each change.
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
        explanation: comment("explanation").join(" "), read: comment("read")[0] ?? "", solution };
    });
    this.current = null;
    this.won = new Set(recall(Lessons.STORE) ?? []);
    this.games = recall(Lessons.GAMES, "sessionStorage") ?? {};
  }

  // Begins a lesson, by default the first one, with the changes that were made to it before.
  async begin(name = this.all[0].name) {
    const { scenario } = this.all.find(lesson => lesson.name === name), kept = this.games[name];
    if (!kept || !await this.play.load({ ...kept, at: undefined, hasShortNames: true })) await this.play.load({ scenario, hasShortNames: true });
    if (!isCalm()) this.play.play(true);
  }

  // Begins the present lesson anew, without changes.
  async reset() {
    delete this.games[this.current.name];
    await this.begin(this.current.name);
  }

  keep(game) {
    if (!this.current) return;
    this.games[this.current.name] = game;
    remember(Lessons.GAMES, this.games, "sessionStorage");
  }

  // Shows all lessons, and the goal of the present one.
  draw({ result }) {
    const current = this.all.find(lesson => lesson.name === result.scenario) ?? null;
    if (current && current !== this.current) byId("length").value = current.length;
    this.current = current;
    const goals = result.thresholds.map(({ name, limit, value, verdict }) => ({ done: verdict === "pass", words: `${spelled(name)} ${inWords(limit)}`, value: rounded(value) }));
    if (result.expect !== "pass") {
      const isBroken = result.checks.some(check => check.name === result.expect && check.verdict === "fail");
      goals.push({ done: isBroken, words: `violate the check ${result.expect}`, value: isBroken ? "violated" : "it holds" });
    }
    const isWon = goals.length > 0 && result.expected;
    if (isWon && current && !this.won.has(current.name)) {
      this.won.add(current.name);
      remember(Lessons.STORE, [...this.won]);
    }
    byId("goal").hidden = goals.length === 0;
    byId("goal").classList.toggle("won", isWon);
    byId("goals").replaceChildren(...goals.map(goal => make("li", `${goal.done ? "✓" : "○"} ${goal.words} (${goal.value})`, { class: goal.done ? "done" : "" })));
    byId("won").hidden = byId("next").hidden = !isWon;
    byId("next").hidden ||= !this.next();
    byId("show-hint").hidden = byId("solve").hidden = isWon || !current?.hint;
    byId("explanation").textContent = isWon && current ? current.explanation : "";
    byId("read").textContent = isWon && current?.read ? `Further reading: ${current.read}` : "";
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
    await this.play.replace(this.current.solution);
    this.play.seek(this.current.solution[0].at - 2e8);
    if (!isCalm()) this.play.play(true);
  }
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
