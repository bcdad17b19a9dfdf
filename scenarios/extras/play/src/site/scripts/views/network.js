// The parts of views that show nodes at places: links, messages in flight, and clients.

/** Returns a line for each pair of running nodes that can reach each other. @param {Run} run @param {number} time @param {Map<string, Place>} places @param {string[][]} pairs */
function linksBetween(run, time, places, pairs) {
  const state = run.after(run.countAt(time)), reach = run.reachAt(Math.min(time, run.end - 1));
  return thing("links", pairs.filter(pair => pair.every(node => state.role(node) !== "down") && reach.joins(pair[0], pair[1]))
    .map(([one, other]) => element("path", { d: line(places.get(one), places.get(other)), class: "link" })));
}

/**
 * Returns the messages in flight. A lost message turns into a cross halfway.
 * @param {Run} run @param {number} time @param {Map<string, Place>} places
 * @param {(message: any, body: any) => Element | false} shapeOf draws a message around the origin, or returns false to omit it
 */
function messagesBetween(run, time, places, shapeOf) {
  const flying = time >= run.end ? [] : run.messagesAt(time).filter(({ from, to }) => from !== to && places.has(from) && places.has(to));
  return flying.flatMap(message => message.fates.filter(fate => time < fate.seen + (fate.lost ? run.latency : 0)).map(fate => {
    const shape = shapeOf(message, message.event.body);
    return shape && placed(messagePlace(message, fate, time, places, run.latency), fate.lost && time >= fate.seen ? thing("down", label(0, 0, "×", "own large")) : shape);
  }));
}

/** Returns a client as a square around the origin. @param {string} name @param {number} size half of its side @param {string} style */
function clientBox(name, size, style) {
  return [element("rect", { x: -size, y: -size, width: 2 * size, height: 2 * size, rx: 9, class: style }),
    label(0, 1, name, `${style === "solid" ? "inside" : "strong"} ${size > 24 ? "huge" : "large"}`)];
}

/** Returns a server that is down, around the origin. @param {string} name @param {number} size its radius */
function crashedServer(name, size) {
  return thing("down", disc(0, 0, size, "dead"), label(0, -8, name, "muted"), label(0, 8, say("down"), "own"));
}

/** Returns the operations of all clients. The outcome is "ok", "fail", "info" (unknown) or "open". @param {Run} run */
function operationsOf(run) {
  const ends = new Map(run.events.filter(({ k }) => /^op\.(ok|fail|info)$/.test(k)).map(event => [event.op, event]));
  return run.events.filter(({ k }) => k === "op.invoke").map(({ n, t, op, f, value }) =>
    ({ client: n, f, value, from: t, until: ends.get(op)?.t ?? run.end, outcome: ends.get(op)?.k.slice(3) ?? "open", result: ends.get(op)?.value }));
}

/** Returns the outcome and the duration in seconds of each client's last operation, as outcomeA, tookA and so on. @param {Run} run @returns {Facts} */
function lastOperations(run) {
  return Object.fromEntries(operationsOf(run).flatMap(({ client, outcome, from, until }) =>
    [[`outcome${shortName(client)}`, outcome], [`took${shortName(client)}`, round((until - from) / 1e9, 1)]]));
}
