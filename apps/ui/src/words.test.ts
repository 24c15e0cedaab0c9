import { effect } from "@preact/signals";
import { afterEach, expect, test } from "vitest";
import { chooseLanguage, defineWords, firstLanguage } from "./words.ts";

afterEach(() => chooseLanguage("en"));

test("strings follow the selected language, including groups and functions", () => {
  const words = defineWords({
    en: { title: "People", group: { add: "Add" }, count: (people: number) => `${people} people` },
    de: { title: "Leute", group: { add: "Hinzufügen" }, count: (people) => `${people} Leute` },
  });
  const seen: string[] = [];
  const stop = effect(() => {
    seen.push(`${words.title}, ${words.group.add}, ${words.count(2)}`);
  });
  chooseLanguage("de");
  stop();
  expect(seen).toEqual(["People, Add, 2 people", "Leute, Hinzufügen, 2 Leute"]);
});

test("selects the user's first supported language", () => {
  expect(firstLanguage(["fr-CH", "de-CH", "en"])).toBe("de");
  expect(firstLanguage(["EN-GB", "de"])).toBe("en");
  expect(firstLanguage(["", "ja"])).toBe("en");
  expect(firstLanguage([])).toBe("en");
});

test("a missing translation is a type error", () => {
  // @ts-expect-error: `title` is missing
  defineWords({ en: { title: "People" }, de: {} });
  // @ts-expect-error: English has no `name`
  defineWords({ en: { title: "People" }, de: { title: "Leute", name: "Name" } });
});
