import { once } from "node:events";
import { createServer } from "node:http";
import type { AddressInfo } from "node:net";
import { buffer } from "node:stream/consumers";
import { expect, test } from "vitest";
import { HttpRequests } from "../network/http/http-requests.ts";
import { relay, relayedFetch } from "./relayed-fetch.ts";

test("relays bodies, statuses, headers and the cookies that React Native joins into one header", async () => {
  const cookies: (string | undefined)[] = [];
  await using server = createServer(async (request, response) => {
    cookies.push(request.headers.cookie);
    response.setHeader("grpc-metadata-mc-max-key-images", "700");
    response.writeHead(202, { "set-cookie": "a=1; Expires=Fri, 01 Jan 2100 00:00:00 GMT, b=2; Path=/" });
    response.end((await buffer(request)).reverse());
  });
  await once(server.listen(0, "127.0.0.1"), "listening");
  const url = `http://127.0.0.1:${(server.address() as AddressInfo).port}/`;
  const requests = new HttpRequests(relayedFetch(relay));
  const post = () => requests.post(url, { headers: new Headers(), body: Uint8Array.of(0, 128, 255) });

  const response = await post();
  expect([response.status, response.url]).toEqual([202, url]);
  expect(response.headers.get("grpc-metadata-mc-max-key-images")).toBe("700");
  expect(new Uint8Array(await response.arrayBuffer())).toEqual(Uint8Array.of(255, 128, 0));
  await post();
  expect(cookies).toEqual([undefined, "a=1; b=2"]);
});

test("relays only HTTP requests", async () => {
  await expect(relayedFetch(relay)("data:,text")).rejects.toThrow("expected an http or https URL");
});
