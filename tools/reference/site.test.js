// Builds the pages in the file PAGES, and one with markup in its text, and tests the site. Run `make check-reference`.
import assert from "node:assert/strict";
import { execFileSync } from "node:child_process";
import { once } from "node:events";
import { appendFileSync, existsSync, readdirSync, readFileSync } from "node:fs";
import { createServer } from "node:http";
import { after, before, describe, test } from "node:test";
import { fileURLToPath, pathToFileURL } from "node:url";
import { chromium } from "playwright-core";
import { markdown } from "./markdown.js";

const { PAGES: input, VERSION: version } = process.env;
assert.ok(input && version, "PAGES or VERSION is not set; run `make check-reference`");
const root = new URL("site/", pathToFileURL(input));
/** @param {string | URL} path */
const read = (path) => readFileSync(new URL(path, root), "utf8");
const markup = 'zebra <img src=x> {{ 6 | plus: 1 }} {% raw %} "&';
const property = { name: markup, type: "<img>", required: true, text: markup };
const sections = [{ title: "Inputs", text: markup, properties: [property] }];
appendFileSync(input, JSON.stringify({ token: "aws-native:zoo:Cage", kind: "resource", text: `walrus ${markup}`, sections, types: [] }));
execFileSync(process.execPath, [fileURLToPath(new URL("build.js", import.meta.url)), version, input, fileURLToPath(root)]);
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

describe("in Chromium", () => {
  const types = new Map([["js", "text/javascript"], ["css", "text/css"], ["html", "text/html"]]);
  const server = createServer((request, response) => {
    const file = new URL(`.${new URL(request.url ?? "", "http://site").pathname}`, root);
    const type = types.get(file.pathname.split(".").at(-1) ?? "") ?? "application/octet-stream";
    if (existsSync(file)) response.writeHead(200, { "content-type": type }).end(readFileSync(file));
    else response.writeHead(404).end();
  });
  /** @type {import("playwright-core").Browser} */
  let browser;
  before(async () => {
    await once(server.listen(0, "127.0.0.1"), "listening");
    assert.ok(process.env.CHROMIUM, "CHROMIUM is not set; run `make check-reference`");
    browser = await chromium.launch({ executablePath: process.env.CHROMIUM, args: ["--disable-quic"] });
  });
  after(async () => {
    server.close();
    await browser?.close();
  });

  /** @param {import("playwright-core").BrowserContextOptions} [options] */
  const newPage = (options) => {
    const { port } = /** @type {import("node:net").AddressInfo} */ (server.address());
    return browser.newPage({ baseURL: `http://127.0.0.1:${port}/`, ...options });
  };
  // The hits load in any order, and each has its link only then.
  /** @type {(page: import("playwright-core").Page) => import("playwright-core").Locator} */
  const firstHit = (page) => page.locator(".pagefind-ui__result").first().getByRole("link");
  /** @type {(page: import("playwright-core").Page, id: string) => Promise<void>} */
  const assertShown = async (page, id) => {
    await page.waitForURL((url) => url.hash === `#${id}`);
    const [bar, target] = await Promise.all(["nav", `[id="${id}"]`].map((it) => page.locator(it).boundingBox()));
    assert.ok(bar && target && target.y >= bar.y + bar.height && target.y < 300, `${id} is at ${target?.y}`);
  };

  test("search finds names and properties, and escapes excerpts", async () => {
    const page = await newPage();
    for (const [query, title] of [
      ["AWS::S3::Bucket", "s3:Bucket"],
      ["aws-native:sqs:Queue", "sqs:Queue"],
      ["s3 bucket", "s3:Bucket"],
      ["s3 BucketPolicy", "s3:BucketPolicy"],
      ["BucketObject", "s3:BucketObject"],
      ["getQueue", "sqs:getQueue"],
      ["noncurrent_days", "s3:Bucket › s3:BucketNoncurrentVersionExpiration.noncurrentDays"],
      ["walrus", "zoo:Cage"],
      ["zebra", `zoo:Cage › Inputs.${markup.replaceAll(" ", "")}`],
    ]) {
      await page.goto(`index.html?${new URLSearchParams({ q: query })}`);
      assert.equal(await firstHit(page).innerText(), title, query);
    }
    const excerpt = await page.locator(".pagefind-ui__result-excerpt").first().innerText();
    assert.ok(excerpt.startsWith(markup), excerpt);
  });

  test("a hit opens its nested type, and going back shows the results again", async () => {
    const [page, type] = [await newPage(), "s3:BucketNoncurrentVersionExpiration"];
    await page.goto("index.html");
    await page.locator("#search input").fill(type);
    await firstHit(page).click();
    await assertShown(page, type);
    await page.goBack();
    assert.equal(await firstHit(page).innerText(), `s3:Bucket › ${type}`);
    await page.getByRole("button", { name: "Clear" }).click();
    await page.waitForURL((url) => !url.search);
  });

  test("a hit for words or a path opens the nearest heading or property", async () => {
    const page = await newPage();
    for (const [query, title, id] of [
      ["lifecycle rule", "s3:Bucket", "s3:BucketLifecycleConfiguration.rules"],
      ["visibility timeout", "sqs:Queue", "Inputs.visibilityTimeout"],
      ["sqs long polling", "sqs:Queue", "Inputs.receiveMessageWaitTimeSeconds"],
      ["sqs queue name", "sqs:Queue", "Inputs.queueName"],
      ["sqs:Queue permissions", "sqs:Queue", "Permissions"],
      ["s3:Bucket.lifecycleConfiguration", "s3:Bucket", "Inputs.lifecycleConfiguration"],
      ["aws-native:s3:Bucket.tags", "s3:Bucket", "Inputs.tags"],
      ["AWS::S3::Bucket.BucketName", "s3:Bucket", "Inputs.bucketName"],
      ["s3:Bucket.lifecycleConfiguration.rules.transitions", "s3:Bucket", "s3:BucketRule.transitions"],
      ["s3:BucketPolicy.bucket", "s3:BucketPolicy", "Inputs.bucket"],
    ]) {
      await page.goto(`index.html?${new URLSearchParams({ q: query })}`);
      assert.equal(await firstHit(page).innerText(), `${title} › ${id}`, query);
      assert.match(await page.locator(".pagefind-ui__result-excerpt").first().innerText(), /\w/, query);
      await firstHit(page).click();
      await assertShown(page, id);
    }
  });

  test("search says when any file of it cannot be loaded", async () => {
    for (const file of ["nearest.js", "pagefind-ui.js", "pagefind.js", "pagefind-entry.json", "pf_meta", "wasm.", "pf_index", "pf_fragment"]) {
      for (const isMissing of [true, false]) {
        const page = await newPage();
        await page.route((url) => url.pathname.includes(file), (route) => (isMissing ? route.fulfill({ status: 404 }) : route.abort()));
        await page.goto("index.html?q=queue");
        assert.match(await page.getByRole("alert").innerText(), /could not load/, file);
        await page.close();
      }
    }
  });

  test("on a phone, a nested type is visible and leads to its parent, the search and the front page", async () => {
    const page = await newPage({ viewport: { width: 375, height: 667 } });
    await page.goto("s3/resources/Bucket.html#s3:BucketNoncurrentVersionExpiration");
    await assertShown(page, "s3:BucketNoncurrentVersionExpiration");
    await page.locator(":target + p a").first().click();
    await assertShown(page, "s3:BucketRule.noncurrentVersionExpiration");
    await page.locator("nav").getByText("Search").click();
    await page.locator("#search input:focus").waitFor();
    await page.locator("nav").getByText("Home").click();
    await page.getByRole("heading", { name: "Services" }).waitFor();
  });

  test("a resource links to its getter and to the inputs that replace it, and its example can be copied", async () => {
    const page = await newPage({ permissions: ["clipboard-read", "clipboard-write"] });
    await page.goto("sqs/resources/Queue.html");
    await page.getByRole("link", { name: "getQueue" }).click();
    await page.getByText("Manage one with").getByRole("link").click();
    await page.locator("#Replacement ~ ul").getByRole("link", { name: "queueName" }).click();
    await assertShown(page, "Inputs.queueName");

    assert.match(await page.locator("#Example + p").innerText(), /Pulumi YAML/);
    await page.getByRole("button", { name: "Copy" }).first().click();
    await page.getByRole("button", { name: "Copied" }).waitFor();
    assert.match(await page.evaluate(() => navigator.clipboard.readText()), /type: aws-native:sqs:Queue\n/);
  });

  test("only a type that the published SDK lacks says so, and shows how to declare it", async () => {
    const page = await newPage();
    await page.goto("lambda/resources/Layer.html");
    const declaration = await page.locator("#Declaration + div").innerText();
    assert.match(declaration, /published SDK \S+ lacks this type[^]*CustomResource\("aws-native:lambda:Layer"/);
    await page.goto("lambda/resources/LayerVersion.html");
    assert.doesNotMatch(await page.locator("main").innerText(), /Declaration|published SDK/);
  });

  test("a copied import command runs in a shell, and the button recovers", async () => {
    const page = await newPage({ permissions: ["clipboard-read", "clipboard-write"] });
    await page.goto("lambda/resources/Permission.html");
    const button = page.locator("#Import + button");
    await button.click();
    await button.getByText("Copied").waitFor();
    const command = await page.evaluate(() => navigator.clipboard.readText());
    const printed = execFileSync("sh", ["-c", `pulumi() { printf '%s,' "$@"; }; ${command}`], { encoding: "utf8" });
    assert.equal(printed, "import,aws-native:lambda:Permission,example,FunctionName|Id,");
    assert.equal(await page.locator("#Import ~ pre").first().textContent(), `${command}\n`);
    await button.getByText("Copy", { exact: true }).waitFor();

    for (const [language, code] of [["sh", "$HOME/run $ a"], ["yaml", "$ a"]]) {
      assert.ok(markdown(`\`\`\`${language}\n${code}\n\`\`\``).includes(`>${code}\n<`), code);
    }
  });

  test("the bar never covers the focus, and a focus in the bar does not scroll", async () => {
    const page = await newPage({ viewport: { width: 1000, height: 400 } });
    await page.goto("s3/resources/Bucket.html#s3:BucketRule");
    for (let step = 0; step < 80; step++) {
      await page.keyboard.press("Shift+Tab");
      const [top, bottom] = await page.evaluate(() =>
        [document.activeElement?.getBoundingClientRect().top, document.querySelector("nav")?.getBoundingClientRect().bottom]);
      assert.ok(top !== undefined && bottom && top >= bottom, `after ${step} steps, the focus is at ${top}`);
    }
    const position = await page.evaluate(() => scrollY);
    await page.locator("nav a").first().focus();
    await page.keyboard.press("Tab");
    assert.equal(await page.evaluate(() => scrollY), position);
  });

  test("the front page names the provider and its version", async () => {
    const page = await newPage();
    await page.goto("index.html");
    assert.match(version, /^\d+\.\d+\.\d+\S*$/);
    const sentence = await page.locator("h1 + p").innerText();
    assert.ok(sentence.includes(`version ${version} of aws-native, a Pulumi provider for AWS`), sentence);
  });
});
