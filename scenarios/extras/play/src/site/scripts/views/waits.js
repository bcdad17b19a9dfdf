// Clients in a circle, each with the locks that it holds, and an arrow to the client that it waits for.

/** Reads what a server shows as waiting, such as "n1#7 for n2#3 at key x". @param {Run} run @param {string[]} texts */
function waitsIn(run, texts) {
  return texts.map(text => text.match(/^(\S+#\d+) for (\S+#\d+).* at key (.+)$/)).filter(Boolean)
    .map(([, waiter, holder, key]) => ({ waiter: run.owners.get(waiter), holder: run.owners.get(holder), key }));
}

/** @param {Run} run @param {Moment} state */
function waitsAt(run, state) {
  const all = run.servers.flatMap(server => waitsIn(run, state.value(server, "waiting") ?? []));
  const next = wait => all.find(({ waiter }) => waiter === wait?.holder);
  return all.map(wait => {
    let other = wait;
    return { ...wait, isInCycle: all.some(() => (other = next(other)) === wait) };
  });
}

/** Returns the keys that are locked on some servers. @param {Run} run @param {Moment} state @param {string[]} servers */
function locksAt(run, state, servers) {
  return servers.flatMap(server => state.value(server, "locks") ?? []).map(text => run.words("locks", text).match(/^key (.+): (.*)$/)).filter(Boolean)
    .map(([, key, holders]) => ({ key, holders: holders.split(", ") }));
}

/** @type {View} */
const waits = {
  facts({ run }) {
    const moments = run.events.filter(event => event.k === "shows" && event.d.waiting !== undefined);
    const cycles = moments.map(event => waitsAt(run, run.after(event.i)).filter(wait => wait.isInCycle).length);
    const stuck = sumOf(moments.map((event, index) => cycles[index] > 0 ? (moments[index + 1]?.t ?? run.end) - event.t : 0));
    return { cycle: Math.max(0, ...cycles), stuck: round(stuck / 1e9, 1), commits: run.result.operations.ok, aborts: run.result.operations.fail };
  },

  story({ run }, name) {
    const told = new Set(), beats = [];
    const tell = one => told.has(one.text) || told.add(one.text) && beats.push(one);
    for (const { i, t } of run.events.filter(({ k, d }) => k === "shows" && (d.locks || d.waiting))) {
      const state = run.after(i);
      for (const { key, holders } of locksAt(run, state, run.servers)) tell(beat(t, "locks", { client: name(holders[0]), key }));
      for (const { waiter, holder, key, isInCycle } of waitsAt(run, state)) {
        tell(isInCycle ? beat(t, "cycle", {}, true) : beat(t, "waits", { client: name(waiter), holder: name(holder), key }));
      }
    }
    return [...beats, ...operationsOf(run).map(({ client, until, outcome }) => beat(until, outcome === "ok" ? "step-commit" : "victim", { client: name(client) }))];
  },

  draw({ run }, { width, time, name }) {
    const state = run.after(run.countAt(time)), radius = Math.min(160, width / 2 - 40), locks = locksAt(run, state, run.servers);
    const places = new Map(run.clients.map((client, index) => {
      const angle = 2 * Math.PI * index / run.clients.length;
      return [client, { x: width / 2 + radius * Math.sin(angle), y: 190 - 114 * Math.cos(angle) }];
    }));
    const arrow = ({ waiter, holder, key, isInCycle }) => {
      const from = places.get(waiter), to = places.get(holder), length = Math.hypot(to.x - from.x, to.y - from.y);
      const shaft = element("path", { d: `M44 0H${length - 48}m-12 -8l12 8l-12 8`, class: "arrow",
        transform: `translate(${from.x} ${from.y}) rotate(${Math.atan2(to.y - from.y, to.x - from.x) * 180 / Math.PI})` });
      // The words are outside of the circle.
      const x = (from.x + to.x) / 2, side = Math.sign(Math.round(x - width / 2));
      return thing(isInCycle ? "cycle" : waiter, shaft,
        label(x + 10 * side, (from.y + to.y) / 2 + (side ? -8 : 16), say("waitsFor", { key }), ["end own", "own", "start own"][side + 1]));
    };
    return picture(width, 322, [
      waitsAt(run, state).map(arrow),
      [...places].map(([client, place]) => {
        const held = locks.filter(({ holders }) => holders.includes(client)), end = state.operations.get(client)?.k, y = place.y > 190 ? 52 : -52;
        return placed(place, thing(end === "op.fail" ? "aborted" : client, clientBox(name(client), 30, "solid"),
          end === "op.ok" || end === "op.fail" ? label(0, y, say(end === "op.ok" ? "ended-ok" : "ended-fail"), "own")
            : held.map(({ key }, index) => placed({ x: 46 * (index - (held.length - 1) / 2) - 8, y }, padlock(1.1), label(21, 3, key, "strong large")))));
      }),
    ]);
  },
};
