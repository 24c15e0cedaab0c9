import { readFileSync } from "node:fs";
import { expect, test } from "vitest";
import { buildJsonRpcPage, JSON_RPC_PAGE } from "./json-rpc-page.ts";

test("the reference of the wallet service's JSON-RPC methods is current", () => {
  expect(readFileSync(JSON_RPC_PAGE, "utf8"), "the page is out of date; run: npm run generate").toBe(
    buildJsonRpcPage(),
  );
});
