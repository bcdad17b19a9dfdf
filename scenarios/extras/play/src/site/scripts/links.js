// The links between text and figures: claims move the knobs, things light up, and addresses open a figure at a moment.

/** @param {Element} inside an element of a section @returns {Figure} */
function figureBeside(inside) {
  return inside.closest("section")?.querySelector("orrery-figure");
}

function linkClaims() {
  for (const link of document.querySelectorAll("a[data-claim]")) {
    const figure = figureBeside(link), name = link.getAttribute("data-claim"), claim = figure.spec.claims[name];
    const listed = conditions => Object.entries(conditions).map(([fact, condition]) => `${fact}: ${condition === "" ? "–" : condition}`).join("; ");
    link.setAttribute("title", say("tested", { runs: settingsOf(claim, figure.spec.knobs).length, facts: listed({ ...claim.when, ...claim.then }) }));
    link.addEventListener("click", event => {
      event.preventDefault();
      figure.showClaim(name);
    });
  }
}

function linkThings() {
  document.addEventListener("pointerover", ({ target }) => {
    if (target instanceof Element) figureBeside(target)?.light(target.closest("[data-thing]")?.getAttribute("data-thing") ?? null);
  });
}

// Opens what the address names. Returns false if the page has no such section.
function followAddress() {
  const [name, ...parts] = location.hash.slice(1).split("&"), section = name && byId(name);
  if (!section) return false;
  section.closest("details")?.setAttribute("open", "");
  const figure = figureBeside(section);
  if (figure && parts.length > 0) {
    figure.open(Object.fromEntries(new URLSearchParams(parts.join("&"))));
    figure.scrollIntoView();
  } else if (section.closest("details")) {
    section.scrollIntoView();
  }
  return true;
}
