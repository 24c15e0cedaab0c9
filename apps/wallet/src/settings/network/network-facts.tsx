import type { Network } from "@mobilecoin-ts/sdk";
import { Code, date, Facts, list } from "@mobilecoin-ts/ui";
import { parseLocalDay } from "../../browser/local-day.ts";
import { hostOf } from "../../session/enclave-log.ts";
import { tokenOf } from "../../session/session.ts";
import { messages } from "./messages.ts";
import "./network.css";

export interface NetworkFactsProps {
  readonly network: Network;
  /** The signers' public keys in hex, if the network file is signed. */
  readonly signers?: readonly string[];
}

/** Shows the parts of a network description that a user can evaluate. */
export function NetworkFacts({ network, signers = [] }: NetworkFactsProps) {
  const hosts = (uris: readonly string[]) =>
    [...new Set(uris.map(hostOf))].map((host) => (
      <div key={host} class="network-host">
        {host}
      </div>
    ));
  const { consensus, fogView, fogLedger, tokens, asOf } = network;
  const day = parseLocalDay(asOf);
  return (
    <Facts
      isText
      facts={[
        { name: messages.nodes, value: hosts(consensus) },
        {
          name: messages.fog,
          value: fogView.length === 0 ? messages.noFog : hosts([...fogView, ...fogLedger]),
        },
        { name: messages.tokens, value: list(tokens.map(({ id }) => tokenOf(network, id).symbol)) },
        { name: messages.asOf, value: day === undefined ? asOf : date(day) },
        ...signers.map((signer) => ({
          name: messages.signedBy,
          value: (
            <>
              <Code value={signer} label={messages.signedBy} />
              <p class="quiet small">{messages.signedDetail}</p>
            </>
          ),
        })),
      ]}
    />
  );
}
