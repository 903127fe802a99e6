// Finds the heading or property of a search hit that is nearest to the query.
// Pagefind's own sub-results cover only headings, and count a word in a name no higher than one in a description.

const EXCERPT_WORDS = 30;

/**
 * @typedef {object} Hit
 * @property {string} url
 * @property {{ title: string }} meta
 * @property {string} content the plain text of the page
 * @property {string} excerpt HTML
 * @property {number[]} locations the indices of the words that match
 * @property {{ id: string, location: number }[]} anchors
 */

/**
 * Returns the hit with the link, title and excerpt of its best part, or unchanged if that is the top of the page.
 * @param {Hit} hit
 * @param {string} query
 * @returns {Hit}
 */
export function narrow(hit, query) {
  const terms = wordsOf(query);
  const pageName = wordsOf(`aws-native resource function ${hit.meta.title}`).join("");
  const firstOwn = terms.findIndex((term) => !pageName.includes(stem(term)));
  const lastInPath = query.match(/\w\.(\w+)\s*$/)?.[1];
  if (firstOwn < 0 && !lastInPath) return hit;

  // "queue name" can mean `queueName` or `name`, and the longer name is the better one.
  const endings = terms.slice(0, firstOwn + 1).map((_, index) => terms.slice(index).join(""));
  const names = lastInPath ? [wordsOf(lastInPath).join("")] : endings;
  const stems = terms.slice(Math.max(firstOwn, 0)).map(stem);

  const content = hit.content.split(/\s+/);
  // The introduction comes last, so that it loses a tie.
  const parts = [
    ...hit.anchors.map(({ id, location }, index) => ({ id, start: location, end: hit.anchors[index + 1]?.location })),
    { id: "", start: 0, end: hit.anchors[0]?.location },
  ].map((part) => ({ ...part, score: score(part.id, content.slice(part.start, part.end).join(" "), names, stems) }));
  const { id, start, end } = parts.reduce((best, part) => (isHigher(part.score, best.score) ? part : best));
  if (!id) return hit;

  const matches = new Set(hit.locations);
  const escaped = content.slice(start, end).map((word) => word.replaceAll("&", "&amp;").replaceAll("<", "&lt;"));
  const marked = escaped.map((word, at) => (matches.has(start + at) ? `<mark>${word}</mark>` : word));
  const from = Math.max(0, marked.findIndex((word) => word.startsWith("<mark>")) - EXCERPT_WORDS / 2);
  const excerpt = marked.slice(from, from + EXCERPT_WORDS).join(" ");
  return { ...hit, url: `${hit.url}#${id}`, meta: { title: `${hit.meta.title} › ${id}` }, excerpt };
}

/**
 * Returns the criteria of a part, with the most important first.
 * @param {string} id such as `Import`, `Inputs.tags`, `s3:BucketRule` or `s3:BucketRule.status`
 * @param {string} text
 * @param {string[]} names the names that the query may spell, without separators
 * @param {string[]} stems
 */
function score(id, text, names, stems) {
  const [idWords, textWords] = [wordsOf(id), wordsOf(text)];
  const name = wordsOf(id.split(/[:.]/).at(-1) ?? "").join("");
  const countIn = (/** @type {string[]} */ words) =>
    stems.filter((it) => words.some((word) => word.startsWith(it))).length;
  const phrases = textWords.filter((_, at) => stems.every((it, index) => textWords[at + index]?.startsWith(it))).length;
  const isNamed = names.includes(name);
  const isInId = countIn(idWords) === stems.length;
  // Among names that match, the shortest id is the least nested one.
  if (isNamed || isInId) return [2, isNamed ? name.length : 0, countIn(idWords), -idWords.length];
  const found = countIn([...idWords, ...textWords]);
  return [id && !found ? -1 : Math.min(phrases, 1), found, countIn(idWords), phrases];
}

/** @type {(first: number[], second: number[]) => boolean} */
const isHigher = (first, second) => (first.map((value, index) => value - second[index]).find(Boolean) ?? 0) > 0;

/**
 * Splits `kmsKeyId`, `KMSKeyId`, `kms_key_id` and "KMS key ID" alike.
 * @param {string} text
 */
const wordsOf = (text) =>
  text.replace(/(?<=[a-z\d])(?=[A-Z])|(?<=[A-Z])(?=[A-Z][a-z]{2})/g, " ").toLowerCase().match(/[a-z\d]+/g) ?? [];

/**
 * Returns a prefix that the other forms of the word share, because Pagefind also finds those.
 * @param {string} word
 */
const stem = (word) => word.replace(/(?<=.{3})(ies|ing|ion|ed|s|y)$/, "");
