// Views of what a ring means for its servers. They are computed from the arcs, so they hold for any number of keys.

/** Returns the arcs of a ring, each with its share of the circle. @param {KeyPlacement} placement */
function arcsOf({ points }) {
  return points.map(({ turn, owners }, index) => ({ owners, share: turn - (index ? points[index - 1].turn : points.at(-1).turn - 1) }));
}

/** Returns each server's share of all requests, and the part of it that is for the hot key, which is the first one. @param {KeyPlacement} placement */
function loadsOf(placement) {
  const { servers, keys, hot } = placement, arcs = arcsOf(placement);
  return servers.map(server => {
    const forHotKey = keys[0].owners[0] === server ? hot : 0;
    return { server, forHotKey, share: forHotKey + (1 - hot) * sumOf(arcs.filter(({ owners }) => owners[0] === server).map(({ share }) => share)) };
  });
}

/** A bar for each server's load, and a line at the mean. The options are the percentage at the right edge (scale), and the height of all bars. @type {View} */
const shares = {
  facts({ placement }) {
    const all = loadsOf(placement).map(({ share }) => share);
    return { most: percent(Math.max(...all), 1), least: percent(Math.min(...all), 1), fair: percent(1, all.length), points: placement.points.length };
  },

  draw({ placement }, { width, name }, { scale, height: bottom = 160 }) {
    const loads = loadsOf(placement), x = share => 30 + (width - 76) * Math.min(1, 100 * share / scale), height = bottom / loads.length;
    return picture(width, bottom + 22, [
      stroke(x(1 / loads.length), 0, x(1 / loads.length), bottom + 2, "now"), label(x(1 / loads.length), bottom + 11, say("fair"), "muted"),
      loads.map(({ server, share, forHotKey }, row) => [
        thing(server, label(24, height * (row + 0.5), name(server), "end strong"), box(30, height * row + 3, x(share - forHotKey) - 30, height - 6, "solid"),
          label(x(share) + 5, height * (row + 0.5), `${percent(share, 1)}%`, "start halo")),
        forHotKey > 0 && thing("hot", box(x(share - forHotKey), height * row + 3, x(share) - x(share - forHotKey), height - 6, "tint"),
          x(forHotKey) > 90 && label(x(share - forHotKey / 2), height * (row + 0.5), say("hotKey")))]),
    ]);
  },
};

/** Returns each pair of servers, with the share of the keys that have no other replica. @param {KeyPlacement} placement */
function pairsOf(placement) {
  const { servers } = placement, arcs = arcsOf(placement);
  return servers.flatMap((one, row) => servers.slice(0, row).map((other, column) => ({ row, column,
    share: sumOf(arcs.filter(({ owners }) => owners.every(owner => owner === one || owner === other)).map(({ share }) => share)) })));
}

/** A cell for each pair of servers, marked if keys are lost with them. @type {View} */
const sharedPairs = {
  facts({ placement }) {
    const all = pairsOf(placement);
    return { pairs: all.length, fatal: all.filter(({ share }) => share > 0).length, worst: percent(Math.max(...all.map(({ share }) => share)), 1) };
  },

  draw({ placement }, { width, name }) {
    const { servers } = placement, step = Math.min(54, (width - 30) / (servers.length - 1)), left = (width - step * (servers.length - 1)) / 2 + 14;
    return picture(width, 42 * servers.length - 18, [
      servers.slice(1).map((server, index) => [label(left - 5, 42 * index + 21, name(server), "end strong"),
        label(left + (index + 0.5) * step, 42 * servers.length - 30, name(servers[index]), "strong")]),
      pairsOf(placement).map(({ row, column, share }) => thing(share > 0 ? "lost" : "passed",
        box(left + column * step + 1, 42 * row - 41, step - 2, 40, share > 0 ? "solid" : "tint"),
        label(left + (column + 0.5) * step, 42 * row - 21, share === 0 ? "✓" : share < 0.005 ? "<1%" : `${percent(share, 1)}%`, share > 0 ? "inside" : ""))),
    ]);
  },
};
