import {
  checkKeyImagesRequestCodec,
  checkKeyImagesResponseCodec,
  getOutputsRequestCodec,
  getOutputsResponseCodec,
  reportListCodec,
  viewAnswerCodec,
  viewQueryAadCodec,
  viewQueryCodec,
} from "@mobilecoin-ts/fog";
import {
  CheckKeyImagesRequestSchema,
  CheckKeyImagesResponseSchema,
  GetOutputsRequestSchema,
  GetOutputsResponseSchema,
} from "../../../packages/base/wire/src/gen/fog_ledger_pb.ts";
import {
  QueryRequestAADSchema,
  QueryRequestSchema,
  QueryResponseSchema,
} from "../../../packages/base/wire/src/gen/fog_view_pb.ts";
import { ReportResponseSchema } from "../../../packages/base/wire/src/gen/report_pb.ts";
import type { Target } from "../target.ts";
import { codecTarget } from "./codec-target.ts";

/** Returns targets for the messages between Fog servers and wallets. */
export function fogTargets(): Target[] {
  return [
    codecTarget("Fog reports", reportListCodec, { schema: ReportResponseSchema, weight: 30 }),
    codecTarget("Fog view query", viewQueryCodec, { schema: QueryRequestSchema, weight: 30 }),
    codecTarget("Fog view query (plaintext part)", viewQueryAadCodec, {
      schema: QueryRequestAADSchema,
      weight: 30,
    }),
    codecTarget("Fog view response", viewAnswerCodec, { schema: QueryResponseSchema, weight: 30 }),
    codecTarget("key image request", checkKeyImagesRequestCodec, {
      schema: CheckKeyImagesRequestSchema,
      weight: 30,
    }),
    codecTarget("key image response", checkKeyImagesResponseCodec, {
      schema: CheckKeyImagesResponseSchema,
      weight: 30,
    }),
    codecTarget("output request", getOutputsRequestCodec, { schema: GetOutputsRequestSchema, weight: 30 }),
    codecTarget("outputs with proofs", getOutputsResponseCodec, {
      schema: GetOutputsResponseSchema,
      weight: 20,
    }),
  ];
}
