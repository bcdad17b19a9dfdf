// The search for a run in which a check fails. It runs the reader's scenario with random faults, one seed after the other.
class BugSearch {
  static SEEDS = 20;
  static RANDOM_FAULTS = "{profile: all, intensity: 60%}";

  constructor(button, play) {
    this.button = button;
    this.play = play;
    this.isRunning = false;
  }

  // Offers the search while the run shows no failure.
  draw() {
    if (this.isRunning) return;
    this.button.textContent = "Find a failure";
    this.button.hidden = this.play.run.result.checks.some(isFailed);
    byId("found").textContent = "";
  }

  async toggle() {
    if (this.isRunning) {
      this.play.engine.cancel();
      return;
    }
    this.isRunning = true;
    const { play } = this, { ticket } = play;
    const { changes, words } = await this.search(ticket).catch(failure => ({ changes: null, words: failure.message }));
    this.isRunning = false;
    const isCurrent = play.ticket === ticket;
    const isShown = isCurrent && (!changes || await play.replace(changes));
    if (isShown && changes) {
      play.play(false);
      play.seekBeforeFailure();
    }
    this.draw();
    if (isShown) byId("found").textContent = words;
  }

  // Returns the result in words and, if a check fails, the changes that lead to it. Stops when the game changes.
  async search(ticket) {
    const { engine, scenario, run } = this.play;
    const changes = this.play.changes.filter(change => change.setting !== "seed");
    if (!/^nemesis:/m.test(run.scenario)) changes.push(settingChange("nemesis", BugSearch.RANDOM_FAULTS, "random faults"));
    this.button.textContent = "Searching. Stop";
    const [text, isValid] = (await engine.call("run", scenario, linesOf(changes))).result.split("\0");
    if (!isValid) return { changes: null, words: `The search adds random faults. ${text}` };
    for (let seed = 1; seed <= BugSearch.SEEDS && this.play.ticket === ticket; seed++) {
      this.button.textContent = `Trying seed ${seed} of ${BugSearch.SEEDS}. Stop`;
      if (JSON.parse((await engine.call("summary", text, String(seed), false)).result).checks.some(isFailed)) {
        return { changes: [...changes, settingChange("seed", String(seed), `seed ${seed}`)],
          words: "A check fails with random faults and this seed. The run is stopped just before. Undo returns to your run." };
      }
    }
    const scope = run.result.thresholds.length > 0 ? " The search ignores thresholds." : "";
    return { changes: null, words: `No check failed with ${BugSearch.SEEDS} seeds and random faults in this scenario.${scope}` };
  }
}

function isFailed(check) {
  return check.verdict === "fail";
}
