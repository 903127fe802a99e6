// Renders descriptions. They come from AWS, so they cannot add HTML, images or headings, and patterns stay intact.
import MarkdownIt from "markdown-it";

const parser = new MarkdownIt({ html: false });
parser.disable(["image", "heading", "lheading", "hr", "reference", "strikethrough", "escape"]);
/** @param {string} url */
parser.validateLink = (url) => /^https?:\/\//.test(url);
parser.core.ruler.push("wildcards", ({ tokens }) => tokens.forEach((block) => restoreWildcards(block.children ?? [])));
// Pulumi's schemas write a command with its prompt, which would be copied with it.
parser.core.ruler.push("prompts", ({ tokens }) => {
  for (const block of tokens) if (block.info === "sh") block.content = block.content.replace(/^\$ /gm, "");
});

export const escape = parser.utils.escapeHtml;

/**
 * Returns HTML, without the word joiners that protect the comments of SDKs.
 * @param {string} text
 */
export const markdown = (text) => parser.render(text).replaceAll("\u2060", "");

/**
 * Undoes emphasis that does not start a word, as in `arn:*:s3:*`, or that uses underscores.
 * @param {import("markdown-it").Token[]} tokens
 */
function restoreWildcards(tokens) {
  const isLiteral = [];
  for (const [index, token] of tokens.entries()) {
    if (token.tag !== "em" && token.tag !== "strong") continue;
    if (token.nesting === 1) {
      const [before, after] = [tokens[index - 1]?.content ?? "", tokens[index + 1].content];
      isLiteral.push(token.markup.includes("_") || /[^\s(]$/.test(before) || /^[^\w(]/.test(after));
    }
    if (token.nesting === 1 ? isLiteral.at(-1) : isLiteral.pop()) {
      Object.assign(token, { type: "text", content: token.markup });
    }
  }
}
