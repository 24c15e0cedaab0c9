import { writeFileSync } from "node:fs";
import { expect, test } from "vitest";
import { planAuthority } from "../setup/authority.ts";
import { createKey, formatKey, issueReportChain, issueRoot, readKey } from "../setup/certificates.ts";
import { createFiles } from "../setup/new-files.ts";
import { prepareSite } from "../testing/site-fixture.ts";
import { exchangeFiles } from "./shared-files.ts";

const CHAIN = "certificates/report-chain.pem";
const KEY = "certificates/report.key";

test("a host adopts only a valid, later certificate of its own authority", async () => {
  const { files } = await prepareSite();
  createFiles(planAuthority(files, {}, true));
  const offer = (days: number, rootKey = readKey(files.rootKey)) => {
    const key = createKey("report");
    return { [CHAIN]: issueReportChain(issueRoot(rootKey), rootKey, key, days), [KEY]: formatKey(key) };
  };
  const own = exchangeFiles(files, []);
  expect(Object.keys(own)).toEqual(["certificates/root.pem", KEY, CHAIN]);

  const later = offer(400);
  const strayKey = formatKey(createKey("report"));
  const rejected = [{}, offer(30), offer(400, createKey("root")), { ...later, [KEY]: strayKey }];
  expect(exchangeFiles(files, rejected)).toEqual(own);
  exchangeFiles(files, [later]);
  expect(exchangeFiles(files, [own])).toMatchObject(later);

  // This is the state after a crash between the two writes.
  writeFileSync(files.reportKey, strayKey);
  expect(exchangeFiles(files, [later])).toMatchObject(later);
});
