/** Renders the guides that the tour links to. They are built into the tour, so that every devnet serves them. */
import { posix } from "node:path";
import { listLinkTargets, replaceLinks } from "../package/documentation.ts";
import { renderGuide, SOURCE_MARK } from "./guide-markdown.ts";
import { PAGE_POLICY_META } from "./policy.ts";

/** Maps each guide's path in the repository to its path in the tour. The renderer changes `.md` to `.html` in links. */
const GUIDES = new Map([
  ["docs/sdk/tutorial.md", "guides/tutorial.md"],
  ["docs/operators/fog-quick-start.md", "guides/run-fog.md"],
]);

/** Matches the pages and images to serve. The server hides any path with a part that starts with `.` or `_`. */
const PAGE_OR_IMAGE = /^(?!(?:.*\/)?[._]).*\.(?:md|png|svg)$/;

/** Matches the source files of the examples, which are served as plain text. */
const EXAMPLE_FILE = /^examples\/.*\.(?:tsx?|m?js)$/;

/**
 * Returns the guides and every page, image and example file that links lead to from them, by their paths in the tour.
 * A link to any other source file becomes text with its path as a tooltip, as on the manual's site.
 *
 * @param read Returns the content of a file in the repository.
 * @param sheet The path of the tour's style sheet.
 */
export function renderGuides(read: (path: string) => Buffer, sheet: string): Map<string, Buffer | string> {
  const paths = new Map(GUIDES);
  // The loop also visits the pages that it adds.
  for (const source of paths.keys()) {
    if (!source.endsWith(".md")) continue;
    for (const target of listLinkTargets(read(source).toString(), source)) {
      if (paths.has(target)) continue;
      if (PAGE_OR_IMAGE.test(target)) paths.set(target, `guides/${target}`);
      else if (EXAMPLE_FILE.test(target)) paths.set(target, `guides/${target}.txt`);
    }
  }

  const files = new Map<string, Buffer | string>();
  for (const [source, path] of paths) {
    if (!path.endsWith(".md")) {
      files.set(path, read(source));
      continue;
    }
    const text = replaceLinks(read(source).toString(), source, ({ prefix, label, target, anchor }) => {
      const served = paths.get(target);
      if (served === undefined) return `[${label}](${SOURCE_MARK}${target})`;
      return `${prefix}[${label}](${posix.relative(posix.dirname(path), served)}${anchor})`;
    });
    const { title, body } = renderGuide(text);
    files.set(path.replace(/\.md$/, ".html"), wrapPage(title, body, sheet));
  }
  return files;
}

function wrapPage(title: string, body: string, sheet: string): string {
  return `<!doctype html>
<html lang="en">
<head>
<meta charset="utf-8" />
${PAGE_POLICY_META}
<meta name="viewport" content="width=device-width, initial-scale=1" />
<meta name="color-scheme" content="light dark" />
<title>${title}</title>
<link rel="icon" href="/icon.svg" type="image/svg+xml" />
<link rel="stylesheet" href="/${sheet}" />
</head>
<body>
<main class="guide">
<p><a href="/">Back to the tour</a></p>
${body}
<p class="quiet" id="whole-manual">In a clone, <code>npm run docs</code> serves the whole manual. If you installed the package,
<code>mobilecoin --help</code> prints the manual’s directory.</p>
</main>
</body>
</html>
`;
}
