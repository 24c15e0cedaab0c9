import { afterEach, expect, test, vi } from "vitest";
import { thisDevice } from "./device.ts";

afterEach(() => vi.unstubAllGlobals());

function createStorage(): Pick<Storage, "getItem" | "setItem"> {
  const items = new Map<string, string>();
  return { getItem: (key) => items.get(key) ?? null, setItem: (key, value) => void items.set(key, value) };
}

test("a tab keeps its account, and a new tab gets the one that was selected last", () => {
  const first = createStorage();
  vi.stubGlobal("localStorage", createStorage());
  vi.stubGlobal("sessionStorage", first);
  thisDevice.lastAccount = "main";

  vi.stubGlobal("sessionStorage", createStorage());
  expect(thisDevice.lastAccount).toBe("main");
  thisDevice.lastAccount = "savings";

  vi.stubGlobal("sessionStorage", first);
  expect(thisDevice.lastAccount).toBe("main");
});
