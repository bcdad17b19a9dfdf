// The geometry of nodes and of the messages between them.

// Returns a path from one place to another, with a point in the middle for an arrow.
function line(from, to) {
  return `M${from.x} ${from.y}L${(from.x + to.x) / 2} ${(from.y + to.y) / 2}L${to.x} ${to.y}`;
}

// Returns a part of a circle around the origin, between two fractions of a turn from the top.
function arc(radius, from, until) {
  const at = turn => [Math.sin(2 * Math.PI * turn), -Math.cos(2 * Math.PI * turn)].map(way => (radius * way).toFixed(1)).join(" ");
  return `M${at(from)}A${radius} ${radius} 0 ${until - from > 0.5 ? 1 : 0} 1 ${at(Math.min(until, from + 0.9999))}`;
}

// Returns the place of a message between two nodes. Messages keep to the right, so that those of both directions can be told apart.
// Lost ones get no farther than half way.
function messagePlace(message, fate, time, places, latency) {
  const from = places.get(message.from), to = places.get(message.to);
  const arrival = fate.at === Infinity ? message.at + 4 * latency : fate.lost ? message.at + 2 * (fate.seen - message.at) : fate.at;
  const part = Math.min(fate.lost ? 0.5 : 0.97, (time - message.at) / Math.max(1, arrival - message.at));
  const dx = to.x - from.x, dy = to.y - from.y, length = Math.hypot(dx, dy);
  const begin = from.size / length, way = 1 - (from.size + to.size) / length;
  const along = begin + way * part, aside = 0.07 * 4 * along * (1 - along);
  return { x: from.x + dx * along - dy * aside, y: from.y + dy * along + dx * aside };
}
