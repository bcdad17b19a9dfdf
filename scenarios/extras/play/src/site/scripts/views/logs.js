// The logs of Raft servers as a table: a row for each server, a column for each index. An entry has the colour of its term, and is hollow until
// its server knows that it is committed.

/** Returns the thing that gives a term its colour. @param {number} term */
function termColour(term) {
  return term > 0 ? `term${(term - 1) % 4 + 1}` : "follower";
}

/** Returns the values that leaders have sent, by index and term. The first entry of each leader has none. @param {Run} run */
function entryValues(run) {
  // A single server sends no entries. It appends the writes in order, after its empty entry in term 1.
  if (run.servers.length === 1) return new Map(operationsOf(run).map(({ value }, index) => [`${index + 2} 1`, value]));
  return new Map(run.messages.filter(({ type }) => type === "AppendEntries").flatMap(({ event: { body } }) =>
    body.entries.map((entry, offset) => [`${body.prevLogIndex + 1 + offset} ${entry.term}`, entry.command?.value ?? ""])));
}

/** @param {Run} run @param {number} time */
function logsAt(run, time) {
  const state = run.after(run.countAt(time)), values = entryValues(run);
  return run.servers.map(server => {
    const { last = 0, terms = [] } = state.value(server, "log") ?? {};
    return { server, role: state.role(server), entries: terms.map((term, offset) => {
      const index = last - terms.length + 1 + offset;
      return { index, term, value: values.get(`${index} ${term}`) ?? "", isCommitted: index <= (state.value(server, "commit") ?? 0) };
    }) };
  });
}

/** Returns a log entry around the origin. @param {string | number} value empty for a no-op @param {number} width @param {number} height */
function entryTile(value, width, height, isSolid = true) {
  return [box(-width / 2, -height / 2, width, height, isSolid ? "solid edged" : "hollow"), label(0, 1, value === "" ? "–" : value, isSolid ? "inside large" : "strong large")];
}

/** Draws the last columns of the table, from the origin on. @param {Run} run @param {Scene} scene @param {{columns: number, step: number, height: number}} cells */
function logTable(run, { time, name }, { columns, step, height }) {
  const all = logsAt(run, time), first = Math.max(1, ...all.map(({ entries }) => (entries.at(-1)?.index ?? 0) - columns + 1));
  const x = index => 30 + (index - first + 0.5) * step;
  return [label(24, 8, say("log"), "muted end"), Array.from({ length: columns }, (_, column) => label(x(first + column), 8, first + column, "muted")),
    all.map(({ server, role, entries }, row) => {
      const y = 18 + (row + 0.5) * height;
      return thing("log", box(30, y - height / 2 + 1, columns * step, height - 2, "slot"), label(24, y, name(server), role === "leader" ? "end strong" : "end muted"),
        entries.filter(({ index }) => index >= first).map(({ index, term, value, isCommitted }) =>
          placed({ x: x(index), y }, thing(termColour(term), entryTile(value, step - 3, height - 4, isCommitted)))));
    })];
}
