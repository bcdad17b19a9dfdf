// The virtual time that a figure shows, with a button and a slider. Times are in nanoseconds.
class Clock {
  /** The real time that a beat of the story takes, in milliseconds. */
  static BEAT = 1300;

  /** @param {TimeSpec} spec @param {() => void} draw @param {() => void} moved called when the reader has chosen a moment */
  constructor({ from = 0, until, takes = 6 }, draw, moved) {
    this.from = from * 1e9;
    this.until = this.time = until * 1e9;
    this.pace = (until - from) * 1e6 / takes; // Virtual nanoseconds in a real millisecond.
    this.draw = draw;
    this.isPlaying = this.isVisible = false;
    this.frame = 0;
    this.slowDownAt([], 0);
    this.button = make("button", "", { type: "button" });
    this.slider = make("input", "", { type: "range", min: from, max: until, step: round((until - from) / 200, 4), "aria-label": say("time") });
    this.shown = make("span", "", { "aria-hidden": "true" });
    this.element = wrap("div", "clock", this.button, this.slider, this.shown);
    this.button.addEventListener("click", () => {
      this.play(!this.isPlaying);
      moved();
    });
    this.slider.addEventListener("input", () => {
      this.stopAt(Number(this.slider.value) * 1e9);
      moved();
    });
    this.play(false);
  }

  /** Plays a span after each of some moments in slow motion, so that the reader can follow a message. @param {number[]} moments @param {number} span */
  slowDownAt(moments, span) {
    this.moments = moments;
    this.span = span;
  }

  /** Returns the time after some real milliseconds of playing. @param {number} elapsed */
  after(elapsed) {
    const isSlow = this.moments.some(moment => moment <= this.time && this.time < moment + this.span);
    const pace = isSlow ? Math.min(this.pace, this.span / Clock.BEAT) : this.pace;
    return Math.min(this.time + elapsed * pace, this.moments.find(moment => moment > this.time) ?? Infinity);
  }

  /** @param {number} time */
  stopAt(time) {
    this.play(false);
    this.seek(time);
  }

  /** @param {number} time */
  seek(time) {
    this.time = Math.max(this.from, Math.min(this.until, time));
    this.slider.value = String(this.time / 1e9);
    this.shown.textContent = say("seconds", { value: (this.time / 1e9).toFixed(1) });
    this.slider.setAttribute("aria-valuetext", this.shown.textContent);
    this.draw();
  }

  /** @param {boolean} isPlaying */
  play(isPlaying) {
    this.isPlaying = isPlaying;
    this.button.textContent = say(isPlaying ? "stop" : "play");
    if (isPlaying && this.time >= this.until) this.seek(this.from);
    this.watch(this.isVisible);
  }

  /** Lets time pass only while the figure is in sight. @param {boolean} isVisible */
  watch(isVisible) {
    this.isVisible = isVisible;
    cancelAnimationFrame(this.frame);
    let last = null;
    const step = now => {
      this.seek(this.after(Math.min(100, now - (last ?? now))));
      last = now;
      if (this.time < this.until) this.frame = requestAnimationFrame(step);
      else this.play(false);
    };
    if (this.isPlaying && isVisible) this.frame = requestAnimationFrame(step);
  }
}
