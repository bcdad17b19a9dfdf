// The search for a run in which a check fails. It runs the present scenario with random faults, one seed after the other. Most planted bugs need
// more than that, such as changes of membership; for them it goes on with the bundled scenario that is known to find the bug.
class BugSearch {
  static OWN_SEEDS = 20;
  static BUNDLED_SEEDS = 200;
  static RANDOM_FAULTS = "{profile: all, intensity: 60%}";

  // Takes a text with a line for each planted bug: its code, a bundled scenario that finds it, and the seed.
  constructor(button, finds, play) {
    this.button = button;
    this.play = play;
    this.isRunning = false;
    this.finds = new Map(finds.split("\n").map(text => text.split(" ")).filter(([code]) => /^\w+$/.test(code)).map(([code, name, seed]) => [code, { name, seed }]));
  }

  // Offers the search while the run shows no failure.
  draw() {
    if (this.isRunning) return;
    this.button.textContent = "Find a failure";
    this.button.hidden = this.play.run.result.checks.some(isFailed);
    byId("found").textContent = "";
  }

  async toggle() {
    this.isRunning = !this.isRunning;
    if (!this.isRunning) return;
    const bug = byId("bug").value, ticket = this.play.ticket;
    const isWanted = () => this.isRunning && this.play.ticket === ticket;
    const own = await this.searchOwn(isWanted);
    const found = own ?? (isWanted() && this.finds.has(bug) ? await this.searchKnown(bug, isWanted) : null);
    const isOver = isWanted();
    this.isRunning = false;
    if (found && isOver) await this.show(found);
    this.draw();
    if (isOver) {
      byId("found").textContent = own ? "A check fails with random faults and this seed. The run is stopped just before."
        : found ? `No check failed here with ${BugSearch.OWN_SEEDS} seeds, so this is ${this.finds.get(bug).name}, which finds the bug. It is stopped just before.`
          : `No check failed with ${BugSearch.OWN_SEEDS} seeds and random faults.${bug ? " The bug needs a rarer run: see orrery mutants."
            : this.play.facts.bugs.length > 0 ? " Plant a bug, below under What you did, and try again." : ""}`;
    }
  }

  // Returns the present game with random faults and a seed with which a check fails; null if there is none.
  async searchOwn(isWanted) {
    const { engine, scenario, run } = this.play;
    const changes = this.play.changes.filter(change => change.setting !== "seed");
    if (!/^nemesis:/m.test(run.scenario)) changes.push(settingChange("nemesis", BugSearch.RANDOM_FAULTS, "random faults"));
    const [text, isValid] = (await engine.call("run", scenario, changes.map(change => change.line).join("\n"))).result.split("\0");
    const seed = isValid ? await this.failingSeed(text, countTo(BugSearch.OWN_SEEDS), isWanted) : null;
    return seed === null ? null : { scenario, changes: [...changes, seedChange(seed)] };
  }

  // Returns the bundled scenario that finds a bug, with a seed. A change of the simulator may have made the recorded one harmless, so others follow.
  async searchKnown(bug, isWanted) {
    const { name, seed: recorded } = this.finds.get(bug);
    const scenarios = (await this.play.engine.call("campaign", bug)).result.split("\0");
    const scenario = scenarios.find(text => text.split("\n").includes("name: " + name.replace(/.*\//, "")));
    const seed = scenario ? await this.failingSeed(scenario, [recorded, ...countTo(BugSearch.BUNDLED_SEEDS - 1)], isWanted) : null;
    return seed === null ? null : { scenario, changes: [seedChange(seed)] };
  }

  // Returns the first seed with which a check fails; null if there is none.
  async failingSeed(scenario, seeds, isWanted) {
    for (const [index, seed] of seeds.entries()) {
      if (!isWanted()) break;
      this.button.textContent = `Trying seed ${index + 1} of ${seeds.length}. Stop`;
      if (JSON.parse((await this.play.engine.call("summary", scenario, String(seed), false)).result).checks.some(isFailed)) return seed;
    }
    return null;
  }

  async show(game) {
    if (!await this.play.load({ ...game, hasShortNames: this.play.hasShortNames })) return;
    this.play.play(false);
    this.play.seekBeforeFailure();
    byId("cluster").scrollIntoView({ block: "center" });
  }
}

function countTo(last) {
  return Array.from({ length: last }, (_, index) => index + 1);
}

function seedChange(seed) {
  return settingChange("seed", String(seed), `seed ${seed}`);
}

function isFailed(check) {
  return check.verdict === "fail";
}
