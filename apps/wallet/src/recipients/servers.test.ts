import { expect, test } from "vitest";
import { hostOf, serversOf } from "./servers.ts";

test("gives a server the same name with or without its default port", () => {
  const consensus = ["mc://node.example:443/"];
  expect(serversOf({ consensus, fogLedger: ["fog-ledger://fog.example"] })).toEqual([
    "node.example",
    "fog.example",
  ]);
  expect(hostOf("fog://fog.example:443")).toBe("fog.example");
  expect(hostOf("insecure-fog://127.0.0.1:6200")).toBe("127.0.0.1:6200");
  expect(hostOf("")).toBeUndefined();
});
