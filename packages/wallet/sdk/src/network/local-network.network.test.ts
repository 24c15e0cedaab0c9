import { createServer, type Server } from "node:http";
import type { AddressInfo } from "node:net";
import { afterAll, beforeAll, expect, test } from "vitest";
import { localNetwork } from "./local-network.ts";
import { formatNetwork } from "./network-file.ts";
import { testnet } from "./testnet.ts";

const PAGES: Readonly<Record<string, string>> = {
  "/network.json": formatNetwork(testnet),
  "/proxied/network.json": formatNetwork(testnet),
  "/api/network": formatNetwork(testnet),
  "/proxied/": "<!doctype html>",
  "/": "<!doctype html>",
  "/page.json": "\n<!doctype html>",
  "/long.json": `{${" ".repeat(3_000_000)}}`,
};

let server: Server;
let origin: string;

beforeAll(async () => {
  server = createServer((request, response) => {
    const page = PAGES[request.url ?? ""];
    response.writeHead(page === undefined ? 404 : 200).end(page);
  });
  await new Promise<void>((resolve) => server.listen(0, "127.0.0.1", resolve));
  origin = `http://127.0.0.1:${(server.address() as AddressInfo).port}`;
});

afterAll(() => {
  server.closeAllConnections();
  server.close();
});

test.each(["", "/", "/#faucet", "/network.json", "/proxied", "/proxied/"])(
  "fetches the network description from the origin followed by '%s'",
  async (path) => {
    await expect(localNetwork({ url: origin + path })).resolves.toEqual(testnet);
  },
);

test.each(["", "localhost:3100", "127.0.0.1:3100", "mc://127.0.0.1:3200"])(
  "rejects the URL '%s'",
  async (url) => {
    await expect(localNetwork({ url })).rejects.toMatchObject({
      code: "InvalidNetwork",
      message: expect.stringContaining("expected an http or https URL such as http://127.0.0.1:3100"),
    });
  },
);

test("reports an HTML page instead of a JSON syntax error", async () => {
  await expect(localNetwork({ url: `${origin}/page.json` })).rejects.toMatchObject({
    code: "InvalidNetwork",
    message: expect.stringContaining("did not return a network description"),
  });
});

test("accepts a description at a path without an extension", async () => {
  await expect(localNetwork({ url: `${origin}/api/network` })).resolves.toEqual(testnet);
});

test("rejects a missing or oversized description", async () => {
  await expect(localNetwork({ url: `${origin}/other.json` })).rejects.toMatchObject({
    code: "NodeUnavailable",
    message: expect.stringContaining("HTTP status 404"),
  });
  await expect(localNetwork({ url: `${origin}/long.json` })).rejects.toMatchObject({
    code: "InvalidNetwork",
  });
});

test("rejects with the signal's reason when aborted", async () => {
  const signal = AbortSignal.abort(new Error("enough"));
  await expect(localNetwork({ url: `${origin}/network.json`, signal })).rejects.toThrow("enough");
});
