import { mutateProtobuf } from "../../fuzz/protobuf-mutation.ts";
import { badAuthorization } from "./bad-authorization.ts";
import { gotNothing, only } from "./judges.ts";
import { sampleFor } from "./messages.ts";
import { BUILD, CLIENT, EMPTY, GUARDED, grpc, HEALTH } from "./requests.ts";
import type { ShotKind } from "./shot.ts";

/** Requests to a port that requires credentials. */
export const CREDENTIAL_SHOTS: readonly ShotKind[] = [
  {
    name: "unauthenticated",
    weight: 60,
    make: (random) => {
      const path = random.pick(GUARDED);
      const headers = random.once(3) ? {} : { authorization: badAuthorization(random) };
      return {
        port: "secured",
        request: grpc(path, path.endsWith("LastBlockInfo") ? EMPTY : sampleFor(random, path), headers),
        judge: gotNothing("grpc:16"),
      };
    },
  },
  {
    name: "unauthenticated: malformed",
    weight: 20,
    make: (random) => {
      const path = random.pick(GUARDED);
      const sample = sampleFor(random, path);
      const headers = random.once(2) ? {} : { authorization: badAuthorization(random) };
      return {
        port: "secured",
        request: grpc(path, mutateProtobuf(random, sample, sample), headers),
        judge: gotNothing(),
      };
    },
  },
  {
    name: "open without credentials",
    weight: 5,
    make: (random) => ({
      port: "secured",
      request: grpc(random.pick([`${CLIENT}GetNodeConfig`, `${HEALTH}Check`, BUILD]), EMPTY),
      judge: only("grpc:0"),
    }),
  },
];
