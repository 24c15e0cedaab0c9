import { Link, Section } from "@mobilecoin-ts/ui";
import { words } from "./words.ts";
import "./about.css";

/** Explains which data the chain keeps private, and how. */
export function Hidden() {
  const things = [
    [words.amounts, words.amountsWhy],
    [words.senders, words.sendersWhy],
    [words.recipients, words.recipientsWhy],
    [words.together, words.togetherWhy],
  ] as const;
  return (
    <Section title={words.hidden}>
      <p>{words.hiddenIntro}</p>
      <ul class="hidden-things">
        {things.map(([thing, why]) => (
          <li key={thing}>
            <strong>{thing}</strong> {why}
          </li>
        ))}
      </ul>
      <p>{words.exceptions}</p>
    </Section>
  );
}

export function HiddenInShort() {
  return (
    <p class="quiet">
      {words.hiddenInShort} <Link to="/about">{words.why}</Link>
    </p>
  );
}
