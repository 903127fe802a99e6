// Builds the site from the output of `explain --pages`: Eleventy writes the pages and Pagefind indexes them.
// usage: node build.js VERSION PAGES OUTPUT
import { execFileSync } from "node:child_process";
import { cpSync, readFileSync } from "node:fs";
import { resolve } from "node:path";
import { fileURLToPath } from "node:url";
// @ts-expect-error Eleventy has no type declarations.
import Eleventy from "@11ty/eleventy";
import { routes } from "./templates.js";

const version = process.argv[2];
const [input, output] = process.argv.slice(3).map((path) => resolve(path));
process.chdir(fileURLToPath(new URL(".", import.meta.url)));
const site = routes(readFileSync(input, "utf8").trim().split("\n").map((line) => JSON.parse(line)), version);

progress(`writing ${site.size} pages`);
// Only paths enter Eleventy's data, so that no template engine sees text from AWS.
const template = {
  data: {
    paths: [...site.keys()],
    pagination: { data: "paths", size: 1, alias: "path" },
    /** @param {{ path: string }} data */
    permalink: ({ path }) => path,
    eleventyExcludeFromCollections: true,
  },
  /** @param {{ path: string }} data */
  render: ({ path }) => /** @type {() => string} */ (site.get(path))(),
};
/** @param {{ addTemplate(path: string, template: object): void }} config */
const configure = (config) => config.addTemplate("pages.11ty.js", template);
const eleventy = new Eleventy("assets", output, { config: configure });
eleventy.disableLogger();
await eleventy.write();
cpSync("assets", output, { recursive: true });

progress("building the search index");
execFileSync("node_modules/.bin/pagefind", ["--silent", "--site", output], { stdio: "inherit" });

/** @param {string} message */
function progress(message) {
  if (process.stderr.isTTY) console.error(`reference: ${message}`);
}
