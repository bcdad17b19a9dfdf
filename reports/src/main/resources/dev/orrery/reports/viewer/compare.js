// A comparison of two runs of the same scenario: finds their first difference, and switches between them at the same event.
class Comparison {
  constructor(viewer) {
    this.viewer = viewer;
    this.runs = [viewer.run];
    this.shown = 0;
  }

  // Reads the report of another run, and shows the first event that differs.
  async open(file) {
    const run = readRun(new DOMParser().parseFromString(await file.text(), "text/html"));
    await this.show(0);
    this.runs.length = 1;
    if (!run) return this.say(`${file.name} is not a report with a trace: run the scenario with --trace.`);
    this.runs = [this.runs[0], run];
    const difference = await firstDifference(...this.runs.map(one => new Trace(one.index, one.texts)));
    if (!difference) return this.say(`${file.name} has the same events.`);
    const [here, there] = difference.events.map((event, number) => event
      ? this.words(number, event) + detail(event, difference.events[1 - number]) : "the run has ended");
    this.say(make("b", {}, `The runs are identical until ${positionText(difference.events[0] ?? difference.events[1])}.`), ` Next in this run: ${here}; in the other: ${there}. `,
      this.button());
    return this.viewer.go(Math.min(difference.id, this.viewer.trace.last), { centered: true });
  }

  words(number, event) {
    const { index, texts } = this.runs[number];
    const trace = new Trace(index, texts);
    return `${moment(event.t)}s ` + new Words(trace, index.faults).of(event);
  }

  say(...content) {
    byId("compared").replaceChildren(...content);
    byId("compared").hidden = false;
  }

  button() {
    const button = make("button", { type: "button", id: "blink" }, "Show the other run (B)");
    button.addEventListener("click", () => this.blink());
    return button;
  }

  // Switches to the other run, at the same event.
  async blink() {
    if (this.runs.length < 2) return;
    await this.show(1 - this.shown);
  }

  async show(number) {
    const { selected } = this.viewer;
    if (number === this.shown) return;
    this.shown = number;
    byId("stage").classList.toggle("other", number === 1);
    byId("link").disabled = number === 1; // The address of the other report is unknown.
    if (byId("blink")) byId("blink").textContent = number === 1 ? "Back to this run (B)" : "Show the other run (B)";
    this.viewer.load(this.runs[number]);
    await this.viewer.go(selected?.i ?? 0);
  }
}

// Reads the viewer's data from a report; null if it has no events.
function readRun(page) {
  const source = page.getElementById("trace-index");
  return source && {
    index: JSON.parse(source.textContent),
    texts: Array.from(page.querySelectorAll("script.trace"), block => block.textContent),
    // The last command in the header reproduces the run.
    command: Array.from(page.querySelectorAll("#verdict pre.command")).pop().textContent,
    isOfThisPage: page === document,
  };
}

// Returns the first pair of events that differ; null if there is none. Equal packed blocks are skipped without unpacking.
async function firstDifference(one, other) {
  for (let number = 0; ; number++) {
    const blocks = [one.blocks[number], other.blocks[number]];
    if (!blocks[0] && !blocks[1]) return null;
    if (blocks[0]?.text === blocks[1]?.text) continue;
    await Promise.all([one, other].map(trace => trace.blocks[number] && trace.load(number)));
    const events = blocks.map(block => block?.events ?? []);
    const place = events[0].findIndex((event, i) => comparable(event) !== comparable(events[1][i]));
    const at = place === -1 ? events[0].length : place;
    if (!events[0][at] && !events[1][at]) continue;
    return { id: (blocks[0] ?? blocks[1]).first + at, events: events.map(list => list[at]) };
  }
}

// Describes the fields in which the payload of an event differs from that of another event of the same kind.
function detail(event, other) {
  if (event.k !== other?.k || event.type !== other.type) return "";
  const names = Object.keys(event.body ?? {}).filter(name => exact(event.body[name]) !== exact(other.body?.[name]));
  return names.length === 0 ? "" : " with " + names.slice(0, 3).map(name => `${name} ${brief(event.body[name], 80)}`).join(", ");
}

function comparable(event) {
  if (!event) return "";
  const { step, hash, ...all } = event;
  return JSON.stringify(all);
}
