/** Inlines the code that the React Native entry point needs, so that Metro needs no configuration and apps install nothing. */
import { readFileSync } from "node:fs";
import { findPackageJSON } from "node:module";
import { dirname, join } from "node:path";
import { bundleScript } from "./browser.ts";

const DIRECTORY = "packages/wallet/sdk/src/react-native";

/** Splits a script into parts that are each sent to the WebView in one message. */
const PARTS = /[\s\S]{1,60000}/gu;

async function pageScript(path: string, target: string | string[]): Promise<string> {
  const script = await bundleScript(join(dirname(path), "page-main.ts"), target, "iife");
  return `export const PAGE_SCRIPT = ${JSON.stringify(script.match(PARTS))};`;
}

async function standardUrl(path: string, target: string | string[]): Promise<string> {
  const manifest = findPackageJSON("whatwg-url-minimum", path);
  if (manifest === undefined) throw new Error("whatwg-url-minimum is not installed: run npm install");
  const license = readFileSync(join(dirname(manifest), "LICENSE.md"));
  return `/*! whatwg-url-minimum\n${license}*/\n${await bundleScript(path, target)}`;
}

/** The functions that generate modules, by source path relative to the root. */
export const REACT_NATIVE_MODULES = [
  [`${DIRECTORY}/page-script.ts`, pageScript],
  [`${DIRECTORY}/standard-url.ts`, standardUrl],
] as const;
