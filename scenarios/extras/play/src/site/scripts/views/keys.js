// Views of keys on servers. They draw some keys only, as many as the option "shown" says; facts are about all of them.

/** @param {number} part @param {number} whole */
function percent(part, whole) {
  return round(100 * part / whole);
}

/** @param {KeyPlacement} placement */
function keyFacts({ servers, keys, points, dead }) {
  const moved = keys.filter(key => key.before !== key.owners[0]);
  return {
    moved: percent(moved.length, keys.length),
    fair: percent(1, servers.length),
    movedElsewhere: moved.filter(key => key.owners[0] !== servers.at(-1)).length,
    lost: percent(keys.filter(key => key.owners.every(owner => dead.includes(owner))).length, keys.length),
    points: points.length,
  };
}

/** A column of keys for each server. A key is named by its hash modulo 840, which has the same remainders as the hash for up to 8 servers. @type {View} */
const buckets = {
  facts: ({ placement }) => keyFacts(placement),

  draw({ placement: { servers, keys } }, { width, name }, { shown, rows }) {
    const step = Math.min(96, width / servers.length), left = (width - step * servers.length) / 2, some = keys.slice(0, shown);
    const columns = servers.map(server => some.filter(key => key.owners[0] === server));
    // A key that has moved slides from the place that it had before the last server joined.
    const origin = (key, column, row) => `--from: translate(${(servers.indexOf(key.before) - column) * step}px, ${
      (some.filter(other => other.before === key.before).indexOf(key) - row) * 32}px)`;
    return picture(width, 54 + 32 * Math.max(rows, ...columns.map(column => column.length)), servers.map((server, index) => {
      const x = left + index * step;
      return [thing(server, box(x + 2, 2, step - 4, 44, "tint"), label(x + step / 2, 15, name(server), "strong large"), label(x + step / 2, 34, say("remainder", { value: index }))),
        columns[index].map((key, row) => {
          const stays = key.before === server, tile = thing(stays ? "stays" : "moved", box(x + 4, 54 + 32 * row, step - 8, 27, stays ? "hollow" : "solid edged"),
            label(x + step / 2, 68.5 + 32 * row, String(key.hash % 840n), stays ? "large" : "inside large"));
          tile.classList.add("arrives");
          tile.setAttribute("style", origin(key, index, row));
          return tile;
        })];
    }));
  },
};

/** The ring: an arc for each point of a server, and the keys inside, each with a dot for each of its replicas. @type {View} */
const ring = {
  facts: ({ placement }) => keyFacts(placement),

  draw({ placement: { servers, keys, points, dead } }, { width, name }, { shown = 0, size = 350 }) {
    const side = Math.min(width, size), radius = side / 2 - 30, circle = element("g", { transform: `translate(${width / 2} ${side / 2})` });
    const at = (turn, distance) => ({ cx: distance * Math.sin(2 * Math.PI * turn), cy: -distance * Math.cos(2 * Math.PI * turn) });
    // Keys at even steps round the ring, so that dots do not cover each other, and short arcs have some too.
    const sorted = keys.toSorted((one, other) => one.turn - other.turn);
    const spread = Array.from({ length: shown }, (_, index) => sorted[Math.floor((index + 0.5) * keys.length / shown)]);
    const byOwner = new Map(), labels = [];
    points.forEach(({ turn, owners: [owner] }, index) => {
      const from = index ? points[index - 1].turn : points.at(-1).turn - 1;
      byOwner.set(owner, (byOwner.get(owner) ?? "") + arc(radius, from, turn));
      if (points.length > 12) return;
      // A label that would cover the one before it moves on a little.
      const place = Math.max(turn, (labels.at(-1)?.place ?? -1) + 0.032);
      labels.push({ owner, place, turn });
    });
    const styleOf = owner => dead.includes(owner) ? "arc gone" : owner === servers.at(-1) && keys.some(key => key.before !== key.owners[0]) ? "arc grows" : "arc";
    circle.append(...[...byOwner].map(([owner, d]) => thing(owner, element("path", { d, pathLength: 1, class: styleOf(owner) }))),
      ...labels.map(({ owner, place, turn }) => thing(owner, element("circle", { ...at(turn, radius), r: 7.5, class: "hollow whole" }),
        label(at(place, radius + 20).cx, at(place, radius + 20).cy, name(owner), dead.includes(owner) ? "muted struck" : "own"))),
      ...spread.flatMap(({ turn, owners, before }) => {
        const isLost = owners.every(owner => dead.includes(owner)), { cx, cy } = at(turn, radius - 17);
        if (isLost) return [thing("lost", label(cx, cy, "✗", "own large"))];
        return [before !== owners[0] && thing("moved", element("circle", { cx, cy, r: 8, class: "hollow whole" })),
          ...owners.map((owner, copy) => thing(owner, element("circle", { ...at(turn, radius - 17 - 11 * copy), r: 4.5, class: dead.includes(owner) ? "hollow" : "solid" })))].filter(Boolean);
      }));
    return picture(width, side, [circle]);
  },
};
