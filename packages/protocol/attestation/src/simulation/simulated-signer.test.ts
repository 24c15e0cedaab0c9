import { expect, test } from "vitest";
import { isSigStructSigned, parseSigStruct } from "../verify/sigstruct.ts";
import { simulatedMeasurement } from "./measurement.ts";
import { simulatedSigStruct } from "./simulated-signer.ts";

test("a SIGSTRUCT matches the simulated enclave's reports and is signed as on hardware", () => {
  const { mrEnclave, mrSigner } = simulatedMeasurement(new Uint8Array(32).fill(1), 1);
  const bytes = simulatedSigStruct({ mrEnclave, productId: 1, securityVersion: 10 });
  const read = parseSigStruct(bytes);
  expect(read).toMatchObject({ mrEnclave, mrSigner, isvProdId: 1, isvSvn: 10 });
  expect(isSigStructSigned(read)).toBe(true);
  // The CPU uses two quotients to verify the signature (SDM, volume 3, SIGSTRUCT).
  const number = (offset: number) =>
    BigInt(
      `0x${Buffer.from(bytes.slice(offset, offset + 384))
        .reverse()
        .toString("hex")}`,
    );
  const [modulus, signature, q1, q2] = [128, 516, 1040, 1424].map(number) as [bigint, bigint, bigint, bigint];
  expect(q1).toBe(signature ** 2n / modulus);
  expect(q2).toBe((signature ** 3n - q1 * signature * modulus) / modulus);
});
