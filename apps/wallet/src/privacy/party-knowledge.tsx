import { useSession } from "../session/index.ts";
import { type Action, describeKnowledge, type Fact, type Role } from "./knowledge.ts";
import { messages } from "./messages.ts";
import "./knowledge.css";

export interface PartyKnowledgeProps {
  readonly name: string;
  readonly action: Action;
  readonly party: Role;
}

/** Lists what a party can and cannot see of an action on the session's network. */
export function PartyKnowledge({ name, action, party }: PartyKnowledgeProps) {
  const { learned, notLearned } = describeKnowledge(action, party, useSession().network);
  return (
    <section>
      <h3 class="disclosure-party">{name}</h3>
      <div class="disclosure-facts">
        <Facts title={messages.learned} facts={learned} />
        <Facts title={messages.notLearned} facts={notLearned} />
      </div>
    </section>
  );
}

function Facts({ title, facts }: { readonly title: string; readonly facts: readonly Fact[] }) {
  if (facts.length === 0) return null;
  return (
    <div>
      <p class="quiet small">{title}</p>
      <ul class="disclosure-list">
        {facts.map((fact) => (
          <li key={fact}>{messages.facts[fact]}</li>
        ))}
      </ul>
    </div>
  );
}
