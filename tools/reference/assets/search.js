{
  const box = /** @type {Element} */ (document.querySelector("#search"));
  const bundle = new URL("pagefind/", /** @type {HTMLScriptElement} */ (document.currentScript).src).href;
  const fail = () => {
    box.setAttribute("role", "alert");
    box.textContent = "The search could not load its index. Reload the page to try again.";
  };

  /** Pagefind only logs a file that fails to load, and then finds nothing or waits forever. */
  const watchRequests = () => {
    const original = fetch;
    globalThis.fetch = async (...request) => {
      const response = await original(...request).catch(() => Response.error());
      if (!response.ok) fail();
      return response;
    };
    import(`${bundle}pagefind.js`).catch(fail);
  };

  /** @param {typeof import("./nearest.js")} nearest */
  const start = ({ narrow }) => {
    let query = new URLSearchParams(location.search).get("q") ?? "";
    // @ts-expect-error pagefind-ui.js defines this global, and has no type declarations.
    const search = new PagefindUI({
      element: box,
      showImages: false,
      pageSize: 8,
      // The requests of a worker cannot be watched.
      noWorker: true,
      // By default, a short page such as RouteTable outranks the exact match, Route.
      ranking: { pageLength: 0, termFrequency: 0, termSimilarity: 10 },
      // Only the type of a path such as s3:BucketPolicy.bucket selects the page.
      // The pages have visibilityTimeout for Python's visibility_timeout.
      processTerm: (/** @type {string} */ term) =>
        term.replace(/(:\w+)\.[\w.]*\s*$/, "$1").replace(/([a-z0-9])_(?=[a-z])/g, "$1"),
      processResult: (/** @type {import("./nearest.js").Hit} */ hit) => narrow(hit, query),
    });

    // The address has the query, so that going back shows its results again.
    const remember = () => {
      query = box.querySelector("input")?.value ?? "";
      const address = new URL(location.href);
      address.search = query ? new URLSearchParams({ q: query }).toString() : "";
      history.replaceState(null, "", address);
    };
    box.addEventListener("input", remember);
    // The button and Escape clear the field without an input event.
    for (const event of ["click", "keyup"]) box.addEventListener(event, () => setTimeout(remember));
    if (query) search.triggerSearch(query);
    document.querySelector('nav a[href="#search"]')?.addEventListener("click", () => {
      setTimeout(() => box.querySelector("input")?.focus());
    });
  };

  // Browsers do not let a page that was opened as a file load the search index.
  if (location.protocol === "file:") {
    box.textContent = "To search, serve these pages: python3 -m http.server --bind 127.0.0.1 --directory reference";
  } else if ("PagefindUI" in globalThis) {
    watchRequests();
    import("./nearest.js").then(start, fail);
  } else {
    fail();
  }
}
