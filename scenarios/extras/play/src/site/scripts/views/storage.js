// The storage server that a lock protects, which is the last server of a run. Its cells hold the changes to five bank accounts.
const OPENING_BALANCES = [100, 100, 100, 100, 100];

/** @param {Run} run @param {number} time */
function balancesAt(run, time) {
  const cells = run.after(run.countAt(time)).value(run.servers.at(-1), "cells") ?? [];
  return OPENING_BALANCES.map((opening, index) => opening + (cells[index] ?? 0));
}

/** Returns the writes that reach the storage. A write is stale if another client has read the data since the writer did. @param {Run} run */
function writesOf(run) {
  let reader = null;
  return run.messages.flatMap(({ type, to, at, event }) => {
    if (type === "CellValues" && event.body.accepted) reader = to;
    if (type !== "CellsWritten") return [];
    const request = run.event(run.event(event.cause).m);
    return [{ at, client: to, sentAt: request.t, token: request.body.fence, isRejected: !event.body.accepted, isStale: event.body.accepted && reader !== to }];
  });
}

/** Draws the storage around the origin: the accounts or the latest writes, and the highest token. @param {Run} run @param {Scene} scene @param {ViewOptions} options */
function storageBox(run, { width, time, name }, { bank, tokens }) {
  const half = Math.min(170, width / 2 - 2), writes = writesOf(run).filter(({ at }) => at <= time);
  const highest = run.after(run.countAt(time)).value(run.servers.at(-1), "highestFence");
  const colourOf = ({ isRejected, isStale, client }) => isRejected ? "rejected" : isStale ? "stale" : client;
  const tile = (index, text, style) => [box(12 - half + index * (half - 44) / 2.5, -4, (half - 44) / 2.5 - 5, 34, style),
    label(9.5 - half + (index + 0.5) * (half - 44) / 2.5, 13, text, style === "solid" ? "inside large" : "strong large")];
  const accounts = () => {
    const balances = balancesAt(run, time), sum = sumOf(balances), last = writes.findLast(write => !write.isRejected);
    const before = last ? balancesAt(run, last.at - 1) : balances;
    return [balances.map((balance, index) => balance === before[index] ? thing("accounts", tile(index, balance, "tint")) : thing(colourOf(last), tile(index, balance, "solid"))),
      label(half - 72, 13, "=", "strong"), thing(sum === sumOf(OPENING_BALANCES) ? "sum" : "stale", label(half - 38, 16, sum, "own huge"))];
  };
  const history = () => writes.slice(-5).map((write, index) =>
    thing(colourOf(write), tile(index, name(write.client) + (write.isRejected ? " ✗" : write.isStale ? " !" : ""), write.isRejected ? "hollow" : "solid")));
  return [element("rect", { x: -half, y: -42, width: 2 * half, height: 84, rx: 10, class: "panel" }), label(12 - half, -23, say(bank ? "bank" : "storage"), "start strong"),
    tokens && (highest === undefined ? label(half - 12, -23, say("ignoresTokens"), "end muted")
      : [label(half - 44, -23, say("highestToken"), "end"), placed({ x: half - 24, y: -23 }, tokenCoin(highest, 15))]),
    bank ? accounts() : history()];
}

/** Returns a fencing token around the origin. @param {number} number @param {number} radius */
function tokenCoin(number, radius) {
  return thing("token", disc(0, 0, radius, "solid edged"), label(0, radius > 12 ? 1.5 : 0, number, radius > 12 ? "inside large" : "inside"));
}
