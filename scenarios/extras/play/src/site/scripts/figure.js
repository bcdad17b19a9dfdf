// <orrery-figure>: runs of the simulator with knobs, views, a question and a sentence about the result. Its content is a FigureSpec as JSON.
class Figure extends HTMLElement {
  /** @type {Queue} */
  static queue;

  /** @type {Record<string, View>} */
  static VIEWS = { lock, redlock, timeline, raft, seeds: seedGrid, dots, buckets, ring, shares, pairs: sharedPairs, versions, board, waits, twoPhase, overview };

  /** The maximum width that views draw for, in pixels. A wider figure enlarges their drawing. */
  static MAX_WIDTH = 520;

  /** @type {Model} */
  model = null;
  /** @type {Facts} */
  facts = null;
  isWanted = false; // Whether its calls are served.
  /** @type {string} the thing that is lit */
  lit = null;
  /** @type {Beat[]} */
  story = [];

  connectedCallback() {
    if (this.spec) return;
    /** @type {FigureSpec} */
    this.spec = { knobs: [], ...JSON.parse(this.firstElementChild.textContent) };
    this.views = this.spec.views.map(view => typeof view === "string" ? { view } : view);
    this.store = `orrery-figure ${this.spec.article} ${this.spec.name}`;
    const kept = recall(this.store) ?? {};
    /** @type {{values: Facts, at?: number, guess?: number, isDecided?: boolean, searches?: boolean}} all that the reader has done */
    this.state = { ...kept, values: this.allowed(kept.values) };
    this.build();
    this.done = this.refresh();
    this.nearby = new IntersectionObserver(entries => {
      this.isWanted = entries.at(-1).isIntersecting;
      Figure.queue.serve();
    }, { rootMargin: "200px" });
    this.nearby.observe(this);
    new IntersectionObserver(entries => this.clock?.watch(entries.at(-1).intersectionRatio >= 0.4), { threshold: 0.4 }).observe(this.picture);
    new ResizeObserver(() => requestAnimationFrame(() => this.draw())).observe(this.picture);
  }

  /** Lets it run from now on, also out of sight. The promise is fulfilled once it has a picture. */
  runAlways() {
    this.nearby.takeRecords();
    this.nearby.disconnect();
    this.isWanted = true;
    Figure.queue.serve();
    return this.done;
  }

  build() {
    const { name, knobs, question, time, search, caption } = this.spec;
    this.knobs = knobs.map(knob => new Knob(knob, `${name} ${knob.name}`, position => this.set({ ...this.state.values, [knob.name]: position })));
    this.question = question && new Question(question, guess => this.guess(guess), skipQuestions);
    this.clock = time && new Clock(time, () => this.draw(), () => this.keep({ at: this.clock.isPlaying ? undefined : this.clock.time }));
    this.picture = wrap("div", "picture", make("p", say("starting"), { class: "starting" }));
    this.sentence = make("p", "", { class: "sentence", role: "status" });
    this.exports = exportsOf(this);
    this.exports.inert = true; // Until there is a run.
    const find = search && button(say("find"), () => this.set(this.state.values, { searches: true }), "main");
    // On a phone, only the first line of the sentence is visible until the reader unfolds the rest.
    const more = wrap("details", "more", wrap("summary", "", this.sentence, make("span", say("more"))), caption ? make("p", caption, { class: "caption" }) : "", this.exports);
    more.toggleAttribute("open", !matchMedia("(max-width: 560px)").matches);
    const parts = [this.picture, this.clock?.element, ...this.knobs.map(knob => knob.element), find, more];
    this.replaceChildren(wrap("figure", "", ...parts.filter(Boolean)), ...this.question ? [this.question.element, this.question.reply] : []);
    this.drawControls();
  }

  /** Returns a position for each knob: the given one, if the knob has it. @param {Facts} values */
  allowed(values = {}) {
    const start = startOf(this.spec.knobs);
    return Object.fromEntries(this.spec.knobs.map(knob =>
      [knob.name, positionsOf(knob).find(position => String(position) === String(values?.[knob.name])) ?? start[knob.name]]));
  }

  keep(change) {
    Object.assign(this.state, change);
    remember(this.store, this.state);
    // An address with other positions would undo this change at the next visit.
    if (location.hash.startsWith(`#${this.spec.name}&`)) history.replaceState(null, "", `#${this.spec.name}`);
  }

  /** Moves the knobs. The promise is fulfilled once the picture has followed. @param {Facts} values */
  set(values, more = {}) {
    this.keep({ values: this.allowed(values), at: undefined, ...more });
    this.drawControls();
    if (!this.isComputing) this.done = this.refresh();
    return this.done;
  }

  /** Shows a position from the middle of those that a claim is about, and stops at the claim's moment unless it is to be played. @param {string} name */
  showClaim(name, plays = false) {
    const claim = this.spec.claims[name], settings = settingsOf(claim, this.spec.knobs);
    this.picture.scrollIntoView({ block: "nearest", behavior: isCalm() ? "auto" : "smooth" });
    return this.set(settings[(settings.length - 1) >> 1], { searches: true, at: claim.at && !plays ? claim.at * 1e9 : undefined });
  }

  /** @param {number} guess */
  guess(guess) {
    this.keep({ guess });
    this.reveal();
    this.showClaim(this.spec.question.claim, !isCalm());
  }

  /** Replaces the question with the explanation. */
  reveal() {
    this.keep({ isDecided: true });
    this.drawControls();
  }

  // Computes until the model is that of the present positions. Those that a drag passes meanwhile are left out.
  async refresh() {
    this.isComputing = true;
    this.picture.setAttribute("aria-busy", String(!this.spec.search));
    try {
      for (let values = null; values !== this.state.values;) {
        const wanted = values = this.state.values, isOutdated = () => Boolean(this.spec.search) && wanted !== this.state.values;
        const model = await compute(this.spec, variablesOf(this.spec.knobs, values), { searches: this.state.searches, isOutdated,
          call: (method, ...parameters) => Figure.queue.call(this, method, ...parameters), progress: partial => this.show(partial, wanted) });
        if (!isOutdated()) this.show(model, values);
      }
    } catch (failure) {
      this.facts = null;
      this.sentence.textContent = failure.message;
      console.error(failure);
    }
    this.isComputing = false;
    this.picture.removeAttribute("aria-busy");
  }

  /** @param {Model} model @param {Facts} values */
  show(model, values) {
    const result = model.run?.result ?? model.result;
    const failed = result?.checks.filter(check => check.verdict === "fail") ?? [];
    this.model = model;
    this.exports.inert = false;
    this.facts = Object.assign({ ...values, broken: failed.map(check => check.name).join(" ") },
      ...this.views.map(options => Figure.VIEWS[options.view].facts?.(model, { ...this.spec.time, ...options })));
    const sentence = this.spec.says?.find(one => meetsAll(this.facts, one.if));
    setText(this.sentence, sentence ? fill(sentence.text, this.facts) : "");
    this.sentence.classList.toggle("bad", sentence?.bad === true);
    if (this.question && !this.state.isDecided && meetsAll(values, this.spec.claims[this.spec.question.claim].when)) this.reveal();
    if (!this.clock) {
      this.draw();
      return;
    }
    const { at, until } = this.spec.time;
    this.story = this.views.flatMap(options => Figure.VIEWS[options.view].story?.(model, node => this.nameOf(node), options) ?? []).sort((a, b) => a.at - b.at);
    this.clock.slowDownAt(this.story.map(beat => beat.at), model.run.latency);
    const beforeFailure = this.spec.search && failed.length > 0 ? (failed[0].at ?? model.run.end) - 4e8 : undefined;
    this.clock.stopAt(this.state.at ?? beforeFailure ?? (at ?? until) * 1e9);
    if (this.state.at === undefined && beforeFailure === undefined && !isCalm()) {
      this.clock.seek(0);
      this.clock.play(true);
    }
  }

  drawControls() {
    for (const knob of this.knobs) knob.show(this.state.values[knob.spec.name]);
    this.question?.draw(this.state.guess, this.state.isDecided === true);
  }

  draw() {
    const width = Math.min(Figure.MAX_WIDTH, this.picture.clientWidth);
    if (!this.model || width === 0) return;
    const { from = 0, until = 0 } = this.clock ?? {};
    const scene = { width, from, until, time: this.clock?.time ?? Infinity, name: node => this.nameOf(node) };
    const beat = this.story.findLast(({ at }) => at <= scene.time);
    this.picture.replaceChildren(this.story.length > 0 ? make("p", beat?.text ?? "", { class: beat?.bad ? "story bad" : "story" }) : "",
      ...this.views.map(options => Figure.VIEWS[options.view].draw(this.model, scene, options)));
    this.light(this.lit);
  }

  /** @param {string} node */
  nameOf(node) {
    return this.spec.names?.[node] ?? shortName(node);
  }

  /** Lights up a thing in the picture and in the text of its section; null for none. @param {string} thing */
  light(thing) {
    this.lit = thing;
    for (const one of this.closest("section").querySelectorAll("[data-thing]")) one.classList.toggle("lit", one.getAttribute("data-thing") === thing);
  }

  /** Returns the moment that the reader has stopped at; undefined at the end, and while the figure plays. */
  moment() {
    return this.clock && !this.clock.isPlaying && this.clock.time < this.clock.until ? Math.round(this.clock.time) : undefined;
  }

  address() {
    const at = this.moment() === undefined ? {} : { at: round(this.moment() / 1e9, 3) };
    const parts = Object.entries({ ...this.state.values, ...at, ...(this.spec.search && this.state.searches ? { search: 1 } : {}) });
    return "#" + [this.spec.name, ...parts.map(([name, value]) => `${name}=${value}`)].join("&");
  }

  /** Shows what an address has after the figure's name. @param {Record<string, string>} parts */
  open({ at, search, ...values }) {
    return this.set(values, { at: Number(at) >= 0 ? Number(at) * 1e9 : undefined, searches: search !== undefined });
  }
}

function skipQuestions() {
  for (const figure of document.querySelectorAll("orrery-figure")) figure.reveal();
}
