// The places of the nodes in the picture, in pixels: servers in a ring, clients beside it or, on a narrow screen, below it.
class Layout {
  static NARROW = 640;
  static MAX_CLIENTS = 6;

  constructor(width, height, servers, clients) {
    this.width = width;
    this.isNarrow = width < Layout.NARROW;
    const size = Math.max(6, Math.min(this.isNarrow ? 31 : 35, 480 / servers.length));
    const first = servers.length === 2 ? Math.PI : -Math.PI / 2;
    const angles = servers.map((_, index) => first + 2 * Math.PI * index / servers.length);
    // Beside each server there is room for its log, above it for faults, and below it for its state.
    const x = fit(angles.map(Math.cos), this.isNarrow ? 66 : 320, width - (this.isNarrow ? 66 : 90));
    const y = fit(angles.map(Math.sin), size + 28, height - size - (this.isNarrow ? 150 : 66));
    this.middle = { x: x.middle, y: y.middle };
    this.places = new Map(servers.map((node, index) =>
      [node, { x: x.middle + x.scale * Math.cos(angles[index]), y: y.middle + y.scale * Math.sin(angles[index]), size }]));
    this.radius = Math.min(104, ...[...this.places.values()].map(place => Math.hypot(place.x - x.middle, place.y - y.middle) - size - 22));
    for (const place of this.places.values()) place.letters = Math.min(34, Math.floor(Math.min(place.x, width - place.x) / 3.3));
    this.placeClients(width, height, clients.slice(0, Layout.MAX_CLIENTS));
    this.hidden = Math.max(0, clients.length - Layout.MAX_CLIENTS);
  }

  placeClients(width, height, clients) {
    const room = (width - 16) / clients.length;
    this.maxLetters = this.isNarrow ? Math.floor(room / 7) : 26;
    clients.forEach((node, index) => {
      const step = index - (clients.length - 1) / 2;
      const place = this.isNarrow ? { x: width / 2 + step * room, y: height - 36 }
        : { x: 56, y: height / 2 + step * Math.min(80, (height - 20) / clients.length) };
      this.places.set(node, { ...place, size: 17, client: true });
    });
  }
}

// Returns the scale and the middle with which numbers between -1 and 1 fill a range.
function fit(numbers, from, until) {
  const low = Math.min(...numbers), high = Math.max(...numbers);
  const scale = high - low < 0.01 ? 0 : (until - from) / (high - low);
  return { scale, middle: scale === 0 ? (from + until) / 2 : from - low * scale };
}
