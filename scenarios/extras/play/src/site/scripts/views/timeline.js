// A strip with a row for each client of a lock: when it holds the lock, and when it is frozen or down.

/** Returns the stretches of time in which two nodes have a role. @param {Run} run @param {string} role @returns {{from: number, until: number}[]} */
function overlapsOf(run, role) {
  const all = [...run.lives.values()].flat().filter(stretch => stretch.role === role);
  return all.flatMap((one, index) => all.slice(index + 1).map(other => ({ from: Math.max(one.from, other.from), until: Math.min(one.until, other.until) })))
    .filter(({ from, until }) => from < until);
}

/** Returns the total length of stretches in seconds. @param {{from: number, until: number}[]} stretches */
function secondsOf(stretches) {
  return sumOf(stretches.map(({ from, until }) => until - from)) / 1e9;
}

/** @type {View} */
const timeline = {
  draw({ run }, scene) {
    const HEIGHT = 22, axis = new TimeAxis(22, scene), bottom = run.clients.length * HEIGHT;
    const bar = ({ from, until }, y, height, style) => box(axis.x(from), y - height / 2, axis.x(until ?? run.end) - axis.x(from), height, style);
    return picture(scene.width, bottom + 20, [
      axis.draw(bottom),
      thing("overlap", overlapsOf(run, "holder").map(stretch => bar(stretch, bottom / 2, bottom, "alarm"))),
      run.clients.map((client, row) => {
        const y = (row + 0.5) * HEIGHT, life = role => run.lives.get(client).filter(stretch => stretch.role === role);
        return [thing(client, label(8, y, scene.name(client), "own"), life("holder").map(stretch => bar(stretch, y, 14, "solid"))),
          thing("down", life("down").map(stretch => bar(stretch, y, 14, "dead"))),
          thing("pause", run.faults.filter(({ kind, nodes }) => kind === "pause" && nodes.includes(client)).map(({ at, until }) => bar({ from: at, until }, y, 8, "tint")))];
      }),
      stroke(axis.x(scene.time), 0, axis.x(scene.time), bottom, "now"),
    ]);
  },
};
