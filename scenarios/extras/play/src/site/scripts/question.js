// The question below a figure. It takes the place of the section's explanation until the reader guesses, skips it, or finds the answer in the figure.
class Question {
  /** @param {QuestionSpec} spec @param {(guess: number) => void} guessed @param {() => void} skipped */
  constructor(spec, guessed, skipped) {
    this.spec = spec;
    this.reply = make("p", "", { class: "reply", role: "status", tabindex: -1 });
    const answers = spec.answers.map((answer, index) => button(String(answer), () => {
      guessed(index);
      this.reply.focus({ preventScroll: true }); // The button is gone.
    }));
    this.element = wrap("div", "question", wrap("p", "", make("b", say("guess")), " ", spec.text), wrap("div", "answers", ...answers, button(say("skip"), skipped, "quiet")));
  }

  /** @param {number | undefined} guess @param {boolean} isDecided */
  draw(guess, isDecided) {
    const { answers, right } = this.spec;
    this.element.hidden = isDecided;
    this.element.closest("section").classList.toggle("asking", !isDecided);
    setText(this.reply, guess === undefined ? "" : say(guess === right ? "right" : "wrong", { answer: answers[right] }));
  }
}
