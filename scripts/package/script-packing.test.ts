import { runInNewContext } from "node:vm";
import { expect, test } from "vitest";
import { packScript } from "./script-packing.ts";

test("restores consecutive names, messages and text that only resembles them", () => {
  const parts = [
    "function eD(){}function tD(){return eD()}var nD=tD,rD=12;function 12(){22}function $E(){eD(tD)}",
    "throw Error(`expected a name, got {te} of the eD`),myfunction ne(),function function re(),te,ee",
    "💸 $& `",
    "",
  ];
  const { code, prose, unpack } = packScript(parts);
  expect(code[0]).not.toContain("nD");
  expect(code.map((one, i) => runInNewContext(`(${unpack})(...args)`, { args: [one, prose[i]] }))).toEqual(
    parts,
  );
});

test("rejects a script that contains a marker", () => {
  expect(() => packScript(["\ue000"])).toThrow("escape them");
});
