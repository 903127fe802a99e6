// The HTML of the site. The content of a page comes from provider/src/cli/explain/page.rs.
import { escape, markdown } from "./markdown.js";

const TYPE_NAME = /\w+:\w+/g;

/**
 * @typedef {{ name: string, type: string, required: boolean, text: string }} Property
 * @typedef {{ title: string, text: string, properties: Property[] }} Section
 * @typedef {object} Page
 * @property {string} token
 * @property {string} kind
 * @property {string | null} cfn_type
 * @property {string | null} [resource] the token that a getter reads
 * @property {string} text
 * @property {Section[]} sections
 * @property {Section[]} types
 */

/**
 * Maps each path to a function that renders it. Only a service's page lists its types, so the size is linear.
 * @param {Page[]} pages
 * @param {string} version the provider's
 */
export function routes(pages, version) {
  /** @type {Map<string, () => string>} */
  const site = new Map();
  /** @type {Map<string, Page[]>} */
  const services = new Map();
  /** @type {Map<string, Page>} */
  const counterparts = new Map();
  const byToken = new Map(pages.map((page) => [page.token, page]));
  for (const page of pages) {
    const resource = byToken.get(page.resource ?? "");
    if (resource) counterparts.set(page.token, resource).set(resource.token, page);
    const [, service] = page.token.split(":");
    if (!services.has(service)) services.set(service, []);
    services.get(service)?.push(page);
    site.set(`${service}/${pathOf(page)}`, () => typePage(service, page, counterparts.get(page.token)));
  }
  for (const [service, members] of services) site.set(`${service}/index.html`, () => servicePage(service, members));
  return site.set("index.html", () => homePage([...services.keys()].sort(), version));
}

/** @param {Page} page */
const nameOf = (page) => page.token.split(":")[2];
// The folder keeps a resource named `Index` apart from index.html on file systems that ignore case.
/** @param {Page} page */
const pathOf = (page) => `${page.kind}s/${nameOf(page)}.html`;
/** @type {(target: string, label: string) => string} */
const link = (target, label) => `<a href="${escape(target)}">${escape(label)}</a>`;
/** @param {string[]} items */
const list = (items) => `<ul class="columns">${items.map((item) => `<li>${item}</li>`).join("")}</ul>`;

/**
 * @param {string[]} services
 * @param {string} version
 */
function homePage(services, version) {
  const links = services.map((service) => link(`${service}/index.html`, service));
  return layout("API reference", "./", `<h1>API reference</h1>
<p>These pages describe version ${escape(version)} of <code>aws-native</code>, a Pulumi provider for AWS that is written
in Rust and generated from CloudFormation's schemas.</p>
<h2>Services</h2>${list(links)}`);
}

/**
 * @param {string} service
 * @param {Page[]} pages
 */
function servicePage(service, pages) {
  const groups = Object.entries({ resource: "Resources", function: "Functions" }).map(([kind, title]) => {
    const links = pages.filter((page) => page.kind === kind).map((page) => link(pathOf(page), nameOf(page)));
    return links.length ? `<h2>${title}</h2>${list(links)}` : "";
  });
  return layout(service, "../", `<h1>${escape(service)}</h1>${groups.join("")}`);
}

/**
 * @param {string} service
 * @param {Page} page
 * @param {Page} [counterpart] the getter of a resource, or the resource of a getter
 */
function typePage(service, page, counterpart) {
  const contents = page.sections.map(({ title }) => link(`#${title}`, title));
  let body = page.sections.map((part) => section(part, "h2", sectionText(part, page))).join("");
  if (page.types.length) {
    contents.push(link("#Types", "Types"));
    // A getter repeats the types of its resource.
    const search = page.kind === "function" ? "data-pagefind-ignore" : "";
    const users = usersOfTypes(page);
    const usedBy = (/** @type {Section} */ type) =>
      `<p data-pagefind-ignore>Used by ${(users.get(type.title) ?? []).map((id) => link(`#${id}`, id)).join(", ")}</p>`;
    const types = page.types.map((type) => section(type, "h3", usedBy(type) + markdown(type.text)));
    body += `<div ${search}><h2 id="Types">Types</h2>${types.join("")}</div>`;
  }
  const title = `${service}:${nameOf(page)}`;
  const cfnType = page.cfn_type ? `, <code>${escape(page.cfn_type)}</code>` : "";
  const relation = counterpart?.kind === "function" ? "Look one up with" : "Manage one with";
  const other = counterpart ? `${relation} ${link(`../${pathOf(counterpart)}`, nameOf(counterpart))}.` : "";
  return layout(title, "../../", `<article data-pagefind-body>
<h1>${escape(title)}</h1>
<p data-pagefind-weight="10">The ${link("../index.html", service)} ${page.kind} ${escape(nameOf(page))}:
<code>${escape(page.token)}</code>${cfnType}</p>
<p data-pagefind-ignore>${other}</p>
<nav data-pagefind-ignore>${link("../../index.html", "Home")} ${link("#search", "Search")} ${contents.join(" ")}</nav>
<div data-pagefind-weight="0.1">${markdown(page.text)}${body}</div>
</article>`);
}

/**
 * Maps each nested type to the ids of the properties that have it.
 * @param {Page} page
 */
function usersOfTypes(page) {
  /** @type {Map<string, string[]>} */
  const users = new Map();
  for (const { title, properties } of [...page.sections, ...page.types]) {
    for (const { name, type } of properties) {
      for (const used of new Set(type.match(TYPE_NAME))) {
        if (!users.has(used)) users.set(used, []);
        users.get(used)?.push(`${title}.${name}`);
      }
    }
  }
  return users;
}

/**
 * @param {Section} section
 * @param {Page} page
 */
function sectionText({ title, text }, page) {
  if (title === "Example") return `<p>This program is in Pulumi YAML.</p>${markdown(text)}`;
  // The program repeats names that a search should find at their descriptions.
  if (title === "Declaration") return `<div data-pagefind-ignore>${markdown(text)}</div>`;
  if (title !== "Replacement") return markdown(text);
  const inputs = new Set(page.sections.find((part) => part.title === "Inputs")?.properties.map(({ name }) => name));
  // An item starts with an input, and the names after it are nested.
  return markdown(text).replace(/(<li>(?:in )?)(<code>(\w+)<\/code>)/g, (whole, start, code, name) =>
    inputs.has(name) ? `${start}<a href="#Inputs.${name}">${code}</a>` : whole);
}

/**
 * @param {Section} section
 * @param {"h2" | "h3"} heading
 * @param {string} introduction HTML
 */
function section({ title, properties }, heading, introduction) {
  const rows = properties.map((property) => {
    const id = `${title}.${property.name}`;
    const type = escape(property.type).replace(TYPE_NAME, (name) => link(`#${name}`, name));
    const required = property.required ? " <strong>required</strong>" : "";
    return `<dt id="${escape(id)}">${link(`#${id}`, property.name)} <span>${type}</span>${required}</dt>
<dd>${markdown(property.text)}</dd>`;
  });
  return `<${heading} id="${escape(title)}">${escape(title)}</${heading}>${introduction}<dl>${rows.join("\n")}</dl>`;
}

/**
 * @param {string} title
 * @param {string} root
 * @param {string} main
 */
function layout(title, root, main) {
  return `<!doctype html>
<html lang="en">
<head>
<meta charset="utf-8">
<meta name="viewport" content="width=device-width, initial-scale=1">
<title>${escape(title)} · aws-native</title>
<link rel="icon" href="data:,">
<link rel="stylesheet" href="${root}pagefind/pagefind-ui.css">
<link rel="stylesheet" href="${root}style.css">
<script defer src="${root}pagefind/pagefind-ui.js"></script>
<script defer src="${root}search.js"></script>
<script defer src="${root}copy.js"></script>
</head>
<body>
<header>${link(`${root}index.html`, "aws-native reference")}<div id="search"></div></header>
<main>${main}</main>
</body>
</html>
`;
}
