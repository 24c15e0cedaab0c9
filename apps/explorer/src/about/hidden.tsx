import { Link, Section } from "@mobilecoin-ts/ui";
import { messages } from "./messages.ts";
import "./about.css";

/** Explains which data the chain keeps private, and how. */
export function Hidden() {
  const things = [
    [messages.amounts, messages.amountsDetail],
    [messages.senders, messages.sendersDetail],
    [messages.recipients, messages.recipientsDetail],
    [messages.transactions, messages.transactionsDetail],
  ] as const;
  return (
    <Section title={messages.privacyTitle}>
      <p>{messages.privacyIntro}</p>
      <ul class="privacy-list">
        {things.map(([thing, why]) => (
          <li key={thing}>
            <strong>{thing}</strong> {why}
          </li>
        ))}
      </ul>
      <p>{messages.exceptions}</p>
      <p>{messages.servers}</p>
    </Section>
  );
}

export function HiddenInShort() {
  return (
    <p class="quiet">
      {messages.privacySummary} <Link to="/about">{messages.learnMore}</Link>
    </p>
  );
}
