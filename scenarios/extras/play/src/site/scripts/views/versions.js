// The versions of each row in a multi-version database, and below them the steps of the clients A and B. The third client sets the rows up.
//
// A script models READ COMMITTED by ending the transaction after each read, so that the next statement gets a new snapshot. Such commits are not drawn.

/**
 * Returns the steps of all transactions in order. A read has its key or range and the rows that it returned, and a write has its transaction.
 * @param {Run} run @returns {{client: string, at: number, kind: string, key?: string | string[], rows?: [string, number][], transaction?: {until: number, outcome: string}}[]}
 */
function stepsOf(run) {
  const transactions = operationsOf(run);
  return transactions.flatMap(transaction => {
    const { client, from, until, outcome, value: steps, result } = transaction;
    const request = run.messages.find(message => message.type === "Run" && message.from === client && message.at >= from);
    // The client of an aborted transaction gets no results, but its coordinator has received them.
    const received = run.messages.filter(({ type, to, at }) => type === "Values" && to === request.to && at > from && at < until).flatMap(({ event }) => event.body.reads);
    const isLast = transaction === transactions.findLast(other => other.client === client);
    return [...steps.map(([f, key, written], index) => {
      const at = from + request.event.body.procedure.interaction.steps[index];
      if (f === "w") return { client, at, kind: "write", rows: [[key, written]], transaction };
      const read = (outcome === "ok" ? result[index] : received.find(step => String(step[1]) === String(key)))[2];
      return { client, at, key, kind: index === 0 ? "snapshot" : "read", rows: f === "r" ? [[key, read]] : read };
    }), ...isLast ? [{ client, at: until, kind: outcome === "ok" ? "commit" : "abort" }] : []];
  }).sort((a, b) => a.at - b.at);
}

/** @type {View} */
const versions = {
  facts({ run }) {
    const all = stepsOf(run), clients = run.clients.slice(0, 2), own = all.filter(({ client }) => clients.includes(client));
    const committed = all.filter(({ transaction }) => transaction?.outcome === "ok").sort((a, b) => a.transaction.until - b.transaction.until);
    const totalOf = writes => sumOf([...new Map(writes.flatMap(({ rows }) => rows)).values()]);
    const reads = client => own.filter(step => step.client === client && step.rows && step.kind !== "write");
    // The amount by which a client meant to change a row is the difference between what it wrote and what it had read.
    const deposited = sumOf(committed.filter(step => own.includes(step)).map(({ client, rows: [[key, value]] }) =>
      value - (new Map(reads(client).flatMap(({ rows }) => rows)).get(key) ?? 0)));
    const total = totalOf(committed), seen = client => reads(client).map(({ rows }) => rows.map(([, value]) => value).join("+")).join(" ");
    return { commits: own.filter(({ kind }) => kind === "commit").length, aborted: own.filter(({ kind }) => kind === "abort").map(({ client }) => shortName(client)).join(" "),
      seenByA: seen(clients[0]), seenByB: seen(clients[1]), total, deposited, missing: totalOf(committed.filter(step => !own.includes(step))) + deposited - total };
  },

  story: ({ run }, name) => stepsOf(run).filter(({ client }) => client !== run.clients[2]).map(({ client, at, kind, rows = [] }) =>
    beat(at, "step-" + kind, { client: name(client), values: rows.map(([, value]) => value).join(say("comma")) }, kind === "abort")),

  draw({ run }, { width, time, name }) {
    const ROW = 76, CARD = 27, all = stepsOf(run), past = all.filter(({ at }) => at <= time), clients = run.clients.slice(0, 2);
    const keys = [...new Set(all.filter(({ kind }) => kind === "write").map(({ rows }) => rows[0][0]))], own = all.filter(({ client }) => clients.includes(client));
    const half = Math.min(200, width / 2), left = width / 2 - half, step = (2 * half - 84) / 3, top = keys.length * ROW + 52;
    const row = (key, y) => {
      const writes = past.filter(({ kind, rows }) => kind === "write" && rows[0][0] === key);
      const outcomeOf = write => write.transaction.until <= time ? write.transaction.outcome : "open", current = writes.findLast(write => outcomeOf(write) === "ok");
      const seenBy = client => past.filter(one => one.client === client && one.kind !== "write").flatMap(({ rows = [] }) => rows).findLast(([other]) => other === key)?.[1];
      return [writes.length > 0 && label(left + 8, y + 24, name(key), "start strong"), writes.map((write, index) => {
        const [[, value]] = write.rows, outcome = outcomeOf(write), x = left + 80 + index * step, readers = clients.filter(client => seenBy(client) === value);
        const style = write === current ? "solid" : outcome === "ok" ? "tint" : "hollow", state = write === current ? "current" : outcome;
        return [index > 0 && label(x - 7, y + 24, "›", "muted"),
          thing(outcome === "fail" ? "aborted" : clients.includes(write.client) ? write.client : "version", box(x, y, step - 14, 48, style),
            label(x + step / 2 - 7, y + 19, value, `huge ${style === "solid" ? "inside" : outcome === "fail" ? "struck" : "strong"}`),
            label(x + step / 2 - 7, y + 38, say("version-" + state), style === "solid" ? "inside small" : "muted")),
          readers.map((client, place) => placed({ x: x + step / 2 - 7 + 40 * (place - (readers.length - 1) / 2), y: y + 61 }, thing(client, pill("↑" + name(client)))))];
      })];
    };
    return picture(width, top + CARD * Math.max(6, own.length), [
      element("rect", { x: left + 1, y: 1, width: 2 * half - 2, height: top - 26, rx: 10, class: "panel" }), label(width / 2, 13, say("rowVersions"), "muted"),
      keys.map((key, index) => row(key, 26 + index * ROW)),
      clients.map((client, column) => thing(client, label(left + (column + 0.5) * half, top - 11, name(client), "own large"),
        stroke(left + (column + 0.5) * half, top, left + (column + 0.5) * half, top + CARD * Math.max(6, own.length), "grid"))),
      own.filter(({ at }) => at <= time).map(({ client, kind, rows = [] }, index) => {
        const x = left + clients.indexOf(client) * half, isEnd = rows.length === 0;
        return thing(kind === "abort" ? "aborted" : client, box(x + 3, top + CARD * index, half - 6, CARD - 4, isEnd ? "solid" : "tint"),
          label(x + half / 2, top + CARD * index + 11.5, say("step-" + kind, { values: rows.map(([, value]) => value).join(say("comma")) }), isEnd ? "inside" : ""));
      }),
    ]);
  },
};
