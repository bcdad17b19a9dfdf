// Views of the same scenario with many seeds.

/** A cell for each seed of a search: not yet run, passed, or failed. @type {View} */
const seedGrid = {
  facts: ({ results, seeds }) => ({ tried: results.length, left: seeds - results.length, failed: results.filter(({ verdict }) => verdict === "fail").length }),

  draw({ results, seeds }, { width }) {
    const columns = 20, step = width / columns;
    return picture(width, Math.ceil(seeds / columns) * step + 10, Array.from({ length: seeds }, (_, index) => {
      const x = index % columns * step, y = Math.floor(index / columns) * step, verdict = results[index]?.verdict;
      return thing(verdict === "fail" ? "violation" : verdict === "pass" ? "passed" : "untried",
        box(x + 1, y + 1, step - 2, step - 2, verdict === "fail" ? "solid" : verdict ? "tint" : "hollow"),
        verdict && label(x + step / 2, y + step / 2, { pass: "✓", fail: "✗" }[verdict] ?? "?", verdict === "fail" ? "inside" : ""));
    }));
  },
};

/** Returns, for each run, the time at which it first has a leader; Infinity if it has none. @param {any[]} results */
function firstLeaders(results) {
  return results.map(({ roles }) => roles.find(({ role }) => role === "leader")?.t ?? Infinity).sort((a, b) => a - b);
}

/** A dot for each run, at the time of its first leader. @type {View} */
const dots = {
  facts({ results }) {
    const times = firstLeaders(results).filter(Number.isFinite);
    return { runs: results.length, elected: times.length, slowest: Math.ceil((times.at(-1) ?? 0) / 1e8) / 10 };
  },

  draw({ results }, scene) {
    const axis = new TimeAxis(25, scene), stacks = new Map(), times = firstLeaders(results), none = times.filter(time => time === Infinity).length;
    return picture(scene.width, 86, [
      placed({ x: 0, y: 24 }, axis.draw(42)),
      label(axis.left, 10, say("firstLeaders", { runs: results.length }), "start muted"),
      stroke(axis.x(scene.time), 24, axis.x(scene.time), 66, "now"),
      times.filter(Number.isFinite).map(time => {
        const column = Math.round(axis.x(time) / 10), height = stacks.get(column) ?? 0;
        stacks.set(column, height + 1);
        return thing("leader", disc(column * 10, 61 - 9 * (height % 5), 4.2, "solid"));
      }),
      none > 0 && thing("down", label(axis.right, 44, say("withoutLeader", { runs: none }), "end own halo")),
    ]);
  },
};
