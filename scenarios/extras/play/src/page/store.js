// Values that outlive a page. The browser may forbid a page to store anything.
function recall(key, store = "localStorage") {
  try {
    return JSON.parse(window[store].getItem(key));
  } catch (forbidden) {
    return null;
  }
}

function remember(key, value, store = "localStorage") {
  try {
    window[store].setItem(key, JSON.stringify(value));
  } catch (forbidden) {
    // The game goes on without.
  }
}
