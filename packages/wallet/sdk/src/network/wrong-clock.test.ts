import { Code, ConnectError } from "@connectrpc/connect";
import { expect, test } from "vitest";
import { serviceError } from "../connect/service-error.ts";

test.each([
  ["CERT_NOT_YET_VALID", "behind"],
  ["CERT_HAS_EXPIRED", "ahead"],
  ["DEPTH_ZERO_SELF_SIGNED_CERT", undefined],
])("the TLS error %s reports the clock as %s", (code, clock) => {
  const cause = ConnectError.from(Object.assign(new Error("TLS failed"), { code }), Code.Unavailable);
  const error = serviceError(cause, { service: "fogView", uri: "fog-view://example.com/" });
  expect(error).toMatchObject({ code: "ServiceUnavailable", retryable: true });
  expect(error).toHaveProperty("data", {
    service: "fogView",
    uri: "fog-view://example.com/",
    taken: "no",
    clock,
  });
});
