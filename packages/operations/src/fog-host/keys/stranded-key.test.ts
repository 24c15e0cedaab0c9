import { expect, test } from "vitest";
import { isStranded } from "./stranded-key.ts";

const holding = (enclave: string, key = "key") => ({ enclave: "new", servers: [{ key, enclave }] });

test.for([
  {
    title: "only an earlier enclave has it",
    hosts: [holding("old"), holding("new", "next")],
    expected: true,
  },
  { title: "a host has yet to copy it", hosts: [holding("new"), holding("new", "next")], expected: false },
  {
    title: "both hosts run the earlier enclave too",
    hosts: [holding("old"), holding("old")],
    expected: false,
  },
  {
    title: "a host has not been upgraded",
    hosts: [holding("new"), { enclave: "old", servers: [] }],
    expected: false,
  },
  { title: "no host has it", hosts: [holding("new", "next")], expected: false },
])("whether a key is stranded if $title", ({ hosts, expected }) => {
  expect(isStranded("key", hosts)).toBe(expected);
});
