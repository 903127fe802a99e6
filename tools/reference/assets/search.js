// Browsers do not let a page that was opened as a file load the search index.
if (location.protocol === "file:") {
  /** @type {Element} */ (document.querySelector("#search")).textContent =
    "To search, serve these pages: python3 -m http.server --bind 127.0.0.1 --directory reference";
} else {
  // By default, a short page such as RouteTable outranks the exact match, Route.
  const ranking = { pageLength: 0, termFrequency: 0, termSimilarity: 10 };
  // The pages have visibilityTimeout for Python's visibility_timeout.
  const processTerm = (/** @type {string} */ term) => term.replace(/([a-z0-9])_(?=[a-z])/g, "$1");
  // @ts-expect-error pagefind-ui.js defines this global, and has no type declarations.
  new PagefindUI({ element: "#search", showImages: false, pageSize: 8, ranking, processTerm });
}
