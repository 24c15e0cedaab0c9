import { Writable } from "node:stream";
import { expect, test } from "vitest";
import { runWords } from "../../../program.ts";

const DATABASE = "--database-url postgres://127.0.0.1:1/fog";
const INGEST = `fog-ingest-server --local-node-id a:1 --peers insecure-igp://a:1/ --ledger-db /nowhere ${DATABASE}`;
const OVERSEER = `fog-overseer ${DATABASE} --ingest-cluster-uris`;

test.each([
  `${INGEST} --client-listen-uri insecure-fog-ingest://0.0.0.0:0/ --peer-listen-uri insecure-igp://127.0.0.1:0/`,
  `${INGEST} --client-listen-uri insecure-fog-ingest://127.0.0.1:0/ --peer-listen-uri insecure-igp://0.0.0.0:0/`,
  `${OVERSEER} insecure-fog-ingest://127.0.0.1:1/ --overseer-listen-host 0.0.0.0`,
  `${OVERSEER} insecure-fog-ingest://127.0.0.1:1/,insecure-fog-ingest://ingest.invalid:1/`,
])("without an admin token, %s does not start", async (words) => {
  const sink = new Writable({ write: (_chunk, _encoding, done) => done() });
  await expect(runWords(words.split(" "), { terminal: { out: sink, err: sink } })).rejects.toMatchObject({
    code: "AdminToken",
  });
});
