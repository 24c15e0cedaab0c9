import { createServer } from "node:http";
import { useProxy } from "@mobilecoin-ts/service/proxy";
import { startTestProxy } from "@mobilecoin-ts/service/testing";
import { expect, test } from "vitest";
import { z } from "zod";
import { createTokenMetadataReader } from "./token-metadata.ts";

test("fetches the document and its signature through the proxy", async () => {
  await using publisher = createServer((request, response) => response.end(request.url));
  await new Promise<void>((resolve) => publisher.listen(0, "127.0.0.1", resolve));
  const host = `publisher.test:${z.object({ port: z.number() }).parse(publisher.address()).port}`;
  using proxy = await startTestProxy("socks5");
  using _ = useProxy(proxy.url);
  const network = { chainId: "main", peers: [], txSources: [] };
  const read = createTokenMetadataReader(network, { url: `http://${host}/tokens.json` });
  expect(await read()).toEqual({ verified: false, metadata: "/tokens.json" });
  expect(proxy.targets).toContain(host);
});
