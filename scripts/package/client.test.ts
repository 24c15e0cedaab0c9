import { expect, test } from "vitest";
import { omitDocComments, omitFullPackageExamples } from "./client.ts";

function declare(name: string, specifier?: string): string {
  const example = ["@example", "```ts", `import { ${name} } from "${specifier}";`, "", `${name}();`, "```"];
  const lines = ["Runs.", ...(specifier === undefined ? [] : example)];
  return `/**\n${lines.map((line) => ` * ${line}\n`).join("")} */\nexport declare function ${name}(): void;\n`;
}

test("the client's declarations keep only the examples that its users can import", () => {
  const kept = declare("openWallet", "@mobilecoin-ts/client");
  const declarations = kept + declare("planScan", "mobilecoin-ts/sdk") + kept;
  expect(omitFullPackageExamples(declarations)).toBe(kept + declare("planScan") + kept);
});

test("a library's declarations lose their documentation, and keep their notices", () => {
  const notice = "/** Copyright The Authors */\n";
  const glob = 'export type Glob = "/**" | "*/";\n';
  expect(omitDocComments(notice + declare("create") + glob)).toBe(
    `${notice}export declare function create(): void;\n${glob}`,
  );
});
