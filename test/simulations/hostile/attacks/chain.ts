import { concat } from "@mobilecoin-ts/crypto";
import { bytesField, varintField } from "../proto-fields.ts";
import { only } from "./judges.ts";
import { mintConfigTx, mintTx, U64_MAX } from "./messages.ts";
import { ADMIN, ascii, CHAIN, CLIENT, grpc } from "./requests.ts";
import type { ShotKind } from "./shot.ts";

/** Requests to the blockchain, minting and admin services. */
export const CHAIN_SHOTS: readonly ShotKind[] = [
  {
    name: "GetBlocks: extreme range",
    weight: 50,
    make: (random) => {
      const offset = random.pick([0n, 1n, 2n ** 31n, 2n ** 32n, 2n ** 53n, 2n ** 63n, U64_MAX, U64_MAX - 1n]);
      const small = offset < 2n && !random.once(40);
      const limit = small ? random.pick([0n, 1n, 3n]) : random.pick([0n, 2000n, 2001n, 2n ** 32n - 1n]);
      return {
        port: random.pick(["client", "peer"] as const),
        request: grpc(`${CHAIN}GetBlocks`, concat(varintField(1, offset), varintField(2, limit))),
        judge: only("grpc:0"),
      };
    },
  },
  {
    name: "mint with bad keys",
    weight: 60,
    make: (random) => {
      const isConfig = random.once(2);
      const path = `${CLIENT}${isConfig ? "ProposeMintConfigTx" : "ProposeMintTx"}`;
      return {
        port: "client",
        request: grpc(path, isConfig ? mintConfigTx(random, [0, 1, 60, 99, 101, 1000]) : mintTx(random)),
        // A successful response has no result (field 1).
        judge: ({ outcome, body }) =>
          outcome === "grpc:0" && body[5] !== 0x0a
            ? "an unauthorized mint transaction was accepted"
            : undefined,
      };
    },
  },
  {
    name: "admin",
    weight: 5,
    make: (random) => ({
      port: "admin",
      request: grpc(
        `${ADMIN}${random.pick(["GetInfo", "SetRustLog", "GetPrometheusMetrics"])}`,
        bytesField(
          1,
          random.pick([random.bytes(50), ascii("error"), ascii("a=b=c"), ascii(",".repeat(2000))]),
        ),
      ),
    }),
  },
];
