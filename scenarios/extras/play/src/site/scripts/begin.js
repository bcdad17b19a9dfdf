// The start of each page of the site. The script engine.js follows, and loads the simulator.
const engine = new Engine();
Figure.queue = new Queue(engine);
customElements.define("orrery-figure", Figure);
linkClaims();
linkThings();
addEventListener("hashchange", followAddress);
if (!followAddress()) {
  // The first page of earlier versions was the workbench, and links to its games are still around.
  fromLink(location.hash).then(game => game && location.replace("play.html" + location.hash));
}

// Computes the figures that are out of sight too. Those in closed parts of the gallery are left out.
async function computeAll() {
  const figures = [...document.querySelectorAll("orrery-figure")].filter(figure => !figure.closest("details:not([open])"));
  await Promise.all(figures.map(figure => figure.runAlways()));
  for (const { clock, spec } of figures) if (clock?.isPlaying) clock.stopAt((spec.time.at ?? spec.time.until) * 1e9);
}

byId("print").addEventListener("click", () => computeAll().then(() => print()));
addEventListener("keydown", event => {
  if (event.key !== "p" || !event.ctrlKey && !event.metaKey) return;
  event.preventDefault();
  byId("print").click();
});
for (const link of document.querySelectorAll("a[hreflang]")) {
  link.addEventListener("click", () => link.setAttribute("href", link.getAttribute("href").replace(/#.*|$/, location.hash)));
}
