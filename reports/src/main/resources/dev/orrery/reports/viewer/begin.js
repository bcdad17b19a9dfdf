// Opens the viewer at the event of the link, or else at the first violation.
async function begin() {
  const run = readRun(document);
  if (!run) return null;
  byId("stage").hidden = false;
  const viewer = new Viewer(run);
  const [first] = run.index.violations;
  const comparison = new Comparison(viewer);
  control(viewer, comparison);
  const enter = () => {
    byId("viewer").scrollIntoView();
    byId("stage").scrollIntoView({ block: "nearest" }); // In a low window, the key steps leave too little room.
    viewer.canvas.focus({ preventScroll: true });
  };
  const followLink = async () => {
    await comparison.show(0);
    const followed = await follow(viewer, location.hash);
    if (followed || location.hash === "#viewer") enter();
    return followed;
  };
  addEventListener("hashchange", followLink);
  // A link to the current address causes no hashchange. The browser scrolls to its target only after the click.
  for (const link of document.links) link.addEventListener("click", () => link.href === location.href && setTimeout(followLink));
  if (!await followLink()) await (first ? viewer.showViolation(first) : viewer.go(viewer.trace.first));
  document.documentElement.classList.add("viewable");
  for (const picture of /** @type {NodeListOf<SVGSVGElement>} */ (document.querySelectorAll("svg.overtime"))) {
    picture.addEventListener("click", async event => {
      const at = momentIn(picture, event.clientX);
      if (Number.isNaN(at)) return;
      await comparison.show(0);
      await viewer.goTo(at);
      enter();
    });
  }
  return viewer;
}

// Resolves to the viewer once it shows an event, or to null if the run has no trace.
const opened = begin();
