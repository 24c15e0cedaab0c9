import { writeFileSync } from "node:fs";
import { join } from "node:path";
import { expect, test } from "vitest";
import { prepareSite } from "../testing/site-fixture.ts";
import { readSiteSettings } from "./read-settings.ts";
import { checkDatabaseUrl } from "./resolve-config.ts";

const BASE = 'network = "network.json"\nurl = "fog://fog.example.com"\n';
const PUBLIC = BASE.replace("network.json", "mainnet");

async function read(contents: string | Uint8Array) {
  const { parent } = await prepareSite();
  writeFileSync(join(parent, "fog.toml"), contents);
  return readSiteSettings(parent);
}

test.for(["utf8", "utf16le"] as const)(
  "reads a Windows file in %s, and listens behind a proxy",
  async (encoding) => {
    const site = await read(
      Buffer.from(`\ufeff${BASE}archives = ["blocks"]`.replaceAll("\n", "\r\n"), encoding),
    );
    expect(site.listen).toEqual({ host: "127.0.0.1", port: 3225 });
    expect(site.responderId).toBe("fog.example.com:443");
    expect(site.chain.archives).toEqual([join(site.files.directory, "blocks")]);
  },
);

test.for([
  "postgres://fog@a:5432,b:5432/fog?sslmode=require",
  "postgres://",
  "host=a,b user=fog password='p@ss /word' dbname=fog",
])("accepts the database %s", (database) => {
  expect(() => checkDatabaseUrl(database)).not.toThrow();
});

test.for([
  [`${BASE}databse = "postgres://a:hunter2@b/c"`, /line 3: .*did you mean database/],
  [`${BASE}database = "mysql://a:hunter2@b/c"`, /line 3: database must be a URL/],
  [`${BASE}database = "postgres://a:hunter2/x@b/c"`, /line 3: .*percent-encode/],
  [`${BASE}database = "postgres://a:hunter2%@b/c"`, /line 3: .*malformed percent-encoding/],
  [`${BASE}database = "host=b password='hunter2"`, /line 3: .*keyword=value/],
  [`${BASE}database = " "`, /line 3: database must be a URL/],
  [`${BASE}database = postgres://a:hunter2@b/c`, /line 3/],
  [BASE.replace("//", "//a:hunter2@"), /line 2: url must be/],
  [BASE.replace("network =", "netwrok ="), /line 1: .*did you mean network/],
  ['network = "network.json"', /url is missing; add/],
  [`${BASE}listen = "localhost:70000"`, /line 3: listen must be/],
  [`${BASE}admin = "localhost:3225"`, /line 3: admin must have a different port/],
  [`${BASE}tls_key = "a"`, /line 3: tls_key needs its certificate/],
  [`${BASE}tls_key = "a"\ntls_certificate = "b"`, /line 4: .*was not found/],
  [`${BASE}[enclaves]\nlisten = "a:1"`, /line 4: .*top of the file/],
  [`${BASE}[enclaves]\nmode = "gramine-direct"`, /line 3: enclaves.ingest_manifest is required/],
  [PUBLIC, /line 1: .*PostgreSQL/],
  [`${PUBLIC}database = "postgres://a:hunter2@b/c"\n[enclaves]\nmode = "process"`, /line 5: .*SGX/],
] as const)("locates mistake %# without showing a password", async ([toml, expected]) => {
  const message = await read(toml).catch(String);
  expect(message).toMatch(expected);
  expect(message).toContain("fog.toml");
  expect(message).not.toContain("hunter2");
});
