import { Code, ConnectError } from "@connectrpc/connect";
import { UserError } from "@mobilecoin-ts/operations";
import { expect, test } from "vitest";
import { describeFailure, exitCodeOf } from "./describe-failure.ts";

const lines = (...text: readonly string[]) => text.join("\n");

test("prints a failure with each cause once, followed by the advice", () => {
  const root = Object.assign(new Error("connection refused"), { code: "ECONNREFUSED" });
  const middle = new Error("no answer: connection refused", { cause: root });
  const failure = new UserError("the node cannot be asked", {
    cause: middle,
    advice: "start it",
    exitCode: 3,
  });
  expect(describeFailure(failure)).toBe(
    lines("error: the node cannot be asked", "  because: no answer: connection refused", "  start it"),
  );
  expect(describeFailure(root)).toBe("error: connection refused [ECONNREFUSED]");
  expect(describeFailure("a text")).toBe("error: a text");
  expect([failure, root].map(exitCodeOf)).toEqual([3, 1]);
});

test("prints a reason once if several errors include it", () => {
  const root = new Error("the clock may be wrong");
  const middle = new Error(`the evidence was rejected: ${root.message}`, { cause: root });
  expect(describeFailure(new Error(`cannot verify the node: ${root.message}`, { cause: middle }))).toBe(
    lines("error: cannot verify the node: the clock may be wrong", "  because: the evidence was rejected"),
  );
});

test("omits a wrapped gRPC error only if its status code was printed too", () => {
  const cause = new ConnectError("the proxy is down", Code.Unavailable);
  const failure = new ConnectError(`cannot connect: ${cause.rawMessage}`, cause.code, {}, [], cause);
  expect(describeFailure(failure)).toBe("error: [unavailable] cannot connect: the proxy is down");
  expect(describeFailure(new Error(`cannot submit: ${cause.rawMessage}`, { cause }))).toBe(
    lines("error: cannot submit: the proxy is down", "  because: [unavailable] the proxy is down"),
  );
});

test("keeps the reason of each independent error", () => {
  const errors = [3200, 320, 3200].map((port, node) => {
    const cause = new Error(`cannot reach port ${port}`);
    return new Error(`node ${node}: ${cause.message}`, { cause });
  });
  expect(describeFailure(new AggregateError(errors, "no node responded"))).toBe(
    lines("error: no node responded", ...errors.map(({ message }) => `  - ${message}`)),
  );
});

test("prints the original failure before cleanup failures", () => {
  const first = new UserError("no block 7", { advice: "name another one", exitCode: 2 });
  const closing = new SuppressedError(
    new Error("disk full"),
    first,
    "An error was suppressed during disposal.",
  );
  const both = new SuppressedError(new Error("socket gone"), closing);
  expect(describeFailure(both)).toBe(
    lines(
      "error: no block 7",
      "  then, during cleanup: disk full",
      "  then, during cleanup: socket gone",
      "  name another one",
    ),
  );
  expect(exitCodeOf(both)).toBe(2);
});

test("prints every error of an aggregate, and a shared cause only once", () => {
  const cause = new Error("the disk is full");
  const errors = ["a", "b"].map((name) => new Error(`${name} is not written`, { cause }));
  expect(describeFailure(new AggregateError(errors, "two files are missing"))).toBe(
    lines(
      "error: two files are missing",
      "  - a is not written",
      "    because: the disk is full",
      "  - b is not written",
    ),
  );
  // Failed connection attempts are reported in this form.
  const attempts = new AggregateError([new Error("connect ::1"), new Error("connect 127.0.0.1")]);
  expect(describeFailure(new Error("no connection", { cause: attempts }))).toBe(
    lines("error: no connection", "  because: connect ::1", "  because: connect 127.0.0.1"),
  );
});

test("stops at circular causes and truncates long lists", () => {
  const error = new Error("round");
  error.cause = new Error("and round", { cause: error });
  expect(describeFailure(error)).toBe(lines("error: round", "  because: and round"));
  const many = Array.from({ length: 100 }, (_, i) => new Error(`node ${i}.`));
  expect(describeFailure(new AggregateError(many, "all failed")).split("\n").at(-1)).toBe("  and 77 more");
});
