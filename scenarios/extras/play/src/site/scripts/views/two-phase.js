// Two-phase commit: the coordinator, which is the first server, above two participants with their locked rows. A is the coordinator's client, and B wants a row.

/** @type {View} */
const twoPhase = {
  facts: ({ run }) => ({ ...lastOperations(run), waitingOn: [...new Set(run.events.filter(event => event.k === "shows" && event.d.waiting).map(({ n }) => n))].join(" ") }),

  story({ run }, name) {
    const first = type => run.messages.find(message => message.type === type), decision = first("Decision");
    const blocked = run.events.find(event => event.k === "shows" && event.d.waiting), last = operationsOf(run).at(-1);
    return [beat(0, "locks-rows"), beat(first("Prepare").at, "prepare"), beat(first("Vote").at, "prepared"), ...faultStory(run, name),
      blocked && beat(blocked.t, "blocked", { server: name(blocked.n) }, true), beat(decision.at, decision.event.body.isCommit ? "decides-commit" : "decides-abort"),
      last.outcome === "ok" && beat(last.until, "step-commit", { client: name(last.client) })].filter(Boolean);
  },

  draw({ run }, { width, time, name }) {
    const state = run.after(run.countAt(time)), middle = width / 2, side = Math.min(130, middle - 72), [coordinator, ...participants] = run.servers;
    const places = new Map([[coordinator, { x: middle, y: 62, size: 40 }], [run.clients[0], { x: middle - side - 30, y: 62, size: 22 }],
      [run.clients[1], { x: middle - side, y: 316, size: 22 }]]);
    participants.forEach((node, index) => places.set(node, { x: middle + (index ? side : -side), y: 200, size: 50 }));
    const participant = node => {
      const [held] = locksAt(run, state, [node]), isPrepared = state.value(node, "in doubt") !== undefined;
      return [element("rect", { x: -66, y: -46, width: 132, height: 92, rx: 10, class: "panel" }), label(0, -29, name(node), "strong large"),
        held && thing(held.holders[0], placed({ x: -40, y: 0 }, padlock(1.2)), label(-22, 2, say("lockedBy", { client: name(held.holders[0]) }), "start")),
        isPrepared && placed({ x: 0, y: 31 }, thing("prepared", pill(say("prepared"))))];
    };
    const client = node => {
      const own = operationsOf(run).find(one => one.client === node && one.from <= time);
      const status = own && (own.until > time || own.outcome === "open" ? say("running", { value: ((time - own.from) / 1e9).toFixed(1) }) : say("ended-" + own.outcome));
      const isBelow = node === run.clients[0];
      return thing(node, clientBox(name(node), 22, own ? "solid" : "tint"), status && label(isBelow ? 0 : 32, isBelow ? 35 : 0, status, isBelow ? "strong halo" : "start strong large"));
    };
    const shapeOf = ({ type }, body) => {
      const word = type === "Decision" ? (body.isCommit ? "Commit" : "Abort") : type;
      return WORDS["message-" + word] && thing(word === "Abort" ? "aborted" : "prepared", pill(say("message-" + word)));
    };
    return picture(width, 344, [
      linksBetween(run, time, places, [...[run.clients[0], ...participants].map(node => [coordinator, node]), [run.clients[1], participants[0]]]),
      label(middle, 8, say("coordinator"), "strong"),
      placed(places.get(coordinator), state.role(coordinator) === "down" ? crashedServer(name(coordinator), 40) : [disc(0, 0, 40, "panel"), label(0, 2, name(coordinator), "strong huge")]),
      participants.map(node => placed(places.get(node), participant(node))), run.clients.map(node => placed(places.get(node), client(node))),
      messagesBetween(run, time, places, shapeOf),
    ]);
  },
};
