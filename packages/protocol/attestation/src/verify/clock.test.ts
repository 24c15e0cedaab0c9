import { expect, test } from "vitest";
import { createDevelopmentRoot } from "../simulation/development-authority.ts";
import { LAB_PROGRAM, LAB_TIME, type LabChanges, labEvidence } from "../testing/evidence-lab.ts";
import { parseCertificate } from "./certificate.ts";
import { requireChainDates } from "./chain.ts";
import { diagnoseRejection, findClockError } from "./clock.ts";
import { verifyDcapEvidence } from "./dcap.ts";

const { root } = await createDevelopmentRoot({ now: new Date() });

/** Returns the clock error for evidence whose parts have these validity periods. */
function diagnose(now: number, ...periods: readonly (readonly [number, number])[]) {
  const chain = periods.map(([from, until]) => ({
    ...parseCertificate(root.der),
    notBefore: new Date(from),
    notAfter: new Date(until),
  }));
  const verifyAt = (time: Date) => requireChainDates("chain", chain, time);
  return diagnoseAt(new Date(now), verifyAt);
}

function diagnoseAt(time: Date, verifyAt: (time: Date) => unknown) {
  try {
    verifyAt(time);
  } catch (rejection) {
    return findClockError(diagnoseRejection(rejection, time, verifyAt));
  }
  throw new Error("expected a rejection");
}

test("names the clock and the closest time at which all parts are valid", () => {
  expect(diagnose(0, [10, 50], [20, 40])).toMatchObject({
    data: { clock: "behind" },
    message: expect.stringContaining("00.020Z"),
  });
  expect(diagnose(60, [10, 50], [20, 40])).toMatchObject({
    data: { clock: "ahead" },
    message: expect.stringContaining("00.039Z"),
  });
});

test.each([0, 15, 25, 35, 50])(
  "does not name the clock at %i if the parts are never valid together",
  (now) => {
    expect(diagnose(now, [10, 20], [30, 40])).toBeUndefined();
  },
);

const BEFORE = "2026-05-20T00:00:00Z";
const AFTER = "2026-06-02T00:00:00Z";

test.each<[string, LabChanges, string]>([
  ["TcbInfoNotYetValid", { tcbInfo: { issueDate: AFTER } }, "behind"],
  ["TcbInfoExpired", { tcbInfo: { nextUpdate: BEFORE } }, "ahead"],
  ["QeIdentityNotYetValid", { qeIdentity: { issueDate: AFTER } }, "behind"],
  ["QeIdentityExpired", { qeIdentity: { nextUpdate: BEFORE } }, "ahead"],
  ["CrlNotYetValid", { crlDates: { thisUpdate: new Date(AFTER) } }, "behind"],
  ["CrlExpired", { crlDates: { nextUpdate: new Date(BEFORE) } }, "ahead"],
])("recognizes %s in collateral", (code, changes, clock) => {
  const { evidence, root } = labEvidence(changes);
  const identities = [
    { kind: "mrEnclave", mrEnclave: LAB_PROGRAM, configAdvisories: [], hardeningAdvisories: [] },
  ] as const;
  const verifyAt = (time: Date) => verifyDcapEvidence(evidence, { identities, root, time });
  expect(diagnoseAt(LAB_TIME, verifyAt)).toMatchObject({ code, data: { clock } });
});
