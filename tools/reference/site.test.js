// Builds the pages in the file PAGES, and one with markup in its text, and tests the site. Run `make check-reference`.
import assert from "node:assert/strict";
import { execFileSync } from "node:child_process";
import { appendFileSync, readdirSync, readFileSync } from "node:fs";
import { test } from "node:test";
import { fileURLToPath, pathToFileURL } from "node:url";
import { runInNewContext } from "node:vm";
import { markdown } from "./markdown.js";

const input = process.env.PAGES;
assert.ok(input, "PAGES is not set; run `make check-reference`");
const root = new URL("site/", pathToFileURL(input));
/** @param {string | URL} path */
const read = (path) => readFileSync(new URL(path, root), "utf8");
const markup = 'zebra <img src=x> {{ 6 | plus: 1 }} {% raw %} "&';
const property = { name: markup, type: "<img>", required: true, text: markup };
const sections = [{ title: "Inputs", text: markup, properties: [property] }];
appendFileSync(input, JSON.stringify({ token: "aws-native:zoo:Cage", kind: "resource", text: markup, sections, types: [] }));
execFileSync(process.execPath, [fileURLToPath(new URL("build.js", import.meta.url)), input, fileURLToPath(root)]);
const paths = readdirSync(root, { recursive: true, encoding: "utf8" }).filter((path) => path.endsWith(".html"));

test("a slim site has the selected services, and a page has every section", () => {
  assert.ok(paths.includes("s3/resources/BucketObject.html") && paths.includes("sqs/functions/getQueue.html"));
  assert.ok(!paths.includes("ec2/index.html"));
  assert.equal(new Set(paths.map((path) => path.toLowerCase())).size, paths.length);
  const headings = [...read("sqs/resources/Queue.html").matchAll(/<h2 id="(\w+)"/g)].map(([, id]) => id);
  assert.deepEqual(headings, ["Example", "Inputs", "Outputs", "Replacement", "Import", "Permissions", "Types"]);
});

test("links resolve, every page is linked, and nothing loads from another host", () => {
  const unlinked = new Set(paths.map((path) => new URL(path, root).href));
  for (const path of paths) {
    const html = read(path);
    const ids = new Set([...html.matchAll(/ id="([^"]*)"/g)].map(([, id]) => `#${id}`));
    for (const [, tag, target] of html.matchAll(/<(\w+)[^>]* (?:href|src)="([^"]*)"/g)) {
      if (ids.has(target) || target === "data:," || (tag === "a" && /^https?:/.test(target))) continue;
      const url = new URL(target, new URL(path, root));
      assert.ok(!url.hash && url.href.startsWith(root.href) && read(url), `${path}: ${target}`);
      unlinked.delete(url.href);
    }
  }
  assert.deepEqual([...unlinked], []);
});

test("text from AWS stays text", () => {
  const html = read("zoo/resources/Cage.html");
  assert.ok(html.includes("<p>zebra &lt;img src=x&gt; {{ 6 | plus: 1 }} {% raw %} &quot;&amp;</p>"));
  assert.doesNotMatch(html + markdown("![a](https://example.com/a.png)"), /<img/);
  for (const text of ["[a-z](x|y)", "[a](javascript:b)", "arn:*:s3:*:a", "a*b*c", "__a__", "\\.\\\\", "# a", "~~a~~"]) {
    assert.equal(markdown(text), `<p>${text}</p>\n`);
  }
  assert.equal(markdown("**a** *b* [c](https://d)"), '<p><strong>a</strong> <em>b</em> <a href="https://d">c</a></p>\n');
});

test("search finds names and properties, and escapes excerpts", async (context) => {
  // Runs the browser's search module, with its requests served from the site's files.
  /** @type {typeof fetch} */
  const serve = async (path) => new Response(readFileSync(new URL(`.${path}`, root)));
  context.mock.method(globalThis, "fetch", serve);
  const pagefind = await import(`data:text/javascript,${encodeURIComponent(read("pagefind/pagefind.js"))}`);
  const PagefindUI = context.mock.fn();
  runInNewContext(read("search.js"), { location: { protocol: "http:" }, PagefindUI });
  await pagefind.options({ basePath: "/pagefind/", ranking: PagefindUI.mock.calls[0].arguments[0].ranking });
  /** @param {string} query */
  const first = async (query) => (await pagefind.search(query)).results[0]?.data();
  for (const [query, title] of [
    ["AWS::S3::Bucket", "s3:Bucket"],
    ["aws-native:sqs:Queue", "sqs:Queue"],
    ["s3 bucket", "s3:Bucket"],
    ["s3 BucketPolicy", "s3:BucketPolicy"],
    ["BucketObject", "s3:BucketObject"],
    ["getQueue", "sqs:getQueue"],
    ["noncurrentDays", "s3:Bucket"],
  ]) {
    assert.equal((await first(query))?.meta.title, title, query);
  }
  assert.match((await first("zebra")).excerpt, /&lt;img/);
});
