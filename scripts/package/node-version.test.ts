import { runInNewContext } from "node:vm";
import { expect, test } from "vitest";
import { versionCheck } from "./node-version.ts";

const check = (globals: object) => () => runInNewContext(versionCheck("26"), globals);
const processOf = (versions: object) => ({ process: { versions, execPath: "/bin/node" } });

test.each(["8.17.0", "24.24.0", "25.9.0"])("Node.js %s is rejected with the required version", (node) => {
  expect(check(processOf({ node }))).toThrow(`requires Node.js 26 or later, but /bin/node is ${node}`);
});

test.each([
  ["Node.js 26.0", processOf({ node: "26.0.0" })],
  ["Node.js 27.1", processOf({ node: "27.1.0" })],
  ["a browser", {}],
  ["a bundler's process shim", processOf({})],
  ["Bun", processOf({ node: "22.6.0", bun: "1.2.0" })],
  ["Deno", processOf({ node: "20.11.1", deno: "2.1.0" })],
  ["Electron", processOf({ node: "20.18.0", electron: "33.0.0" })],
  ["workerd", { ...processOf({ node: "22.14.0" }), navigator: { userAgent: "Cloudflare-Workers" } }],
])("%s is accepted", (_, globals) => {
  expect(check(globals)).not.toThrow();
});
