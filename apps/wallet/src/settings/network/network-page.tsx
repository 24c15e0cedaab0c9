import { mainnet, type Network, testnet } from "@mobilecoin-ts/sdk/worker";
import { Fold, Page, Section } from "@mobilecoin-ts/ui";
import { useEffect, useState } from "preact/hooks";
import { originOf, servicesOf } from "../../allow-connections.ts";
import { servedNetwork } from "../../served-network.ts";
import { chooseNetwork, type NetworkChoice, readChoice } from "../../session/chosen-network.ts";
import { useSession } from "../../session/index.ts";
import { type DescribedOption, Options } from "../options.tsx";
import { StartAgain } from "../start-again.tsx";
import { NetworkFacts } from "./network-facts.tsx";
import { OwnNetwork } from "./own-network-form.tsx";
import { words } from "./words.ts";

export function NetworkPage() {
  const [served, setServed] = useState<Network | undefined>();
  useEffect(() => void servedNetwork().then(setServed, () => {}), []);
  return <NetworkView served={served} choice={readChoice()} />;
}

export interface NetworkViewProps {
  /** The network whose server hosts this page. */
  readonly served: Network | undefined;
  readonly choice: NetworkChoice;
}

type Kind = "served" | "mainnet" | "testnet" | "own";

export function NetworkView({ served, choice }: NetworkViewProps) {
  const { network } = useSession();
  const [chosen, setChosen] = useState<Kind>(typeof choice === "string" ? choice : "own");
  /** The name of the network to use after the next reload, if it differs from the current one. */
  const [next, setNext] = useState<string>();
  // If the page's server has no network, the default is mainnet.
  const kind =
    chosen === "served" && served === undefined && network.name === mainnet.name ? "mainnet" : chosen;

  const take = async (choice: Exclude<NetworkChoice, object> | Network, name: string) => {
    await chooseNetwork(choice);
    setNext(name === network.name ? undefined : name);
  };
  const choose = (kind: Kind) => {
    setChosen(kind);
    if (kind === "mainnet") void take(kind, mainnet.name);
    else if (kind === "testnet") void take(kind, testnet.name);
    else if (kind === "served" && served !== undefined) void take(kind, served.name);
  };
  const options: readonly DescribedOption<Kind>[] = [
    ...(served === undefined
      ? []
      : [{ value: "served", label: words.served(served.name), detail: words.servedMore } as const]),
    { value: "mainnet", label: words.main, detail: words.mainMore },
    { value: "testnet", label: words.test, detail: words.testMore },
    { value: "own", label: words.own, detail: words.ownMore },
  ];
  return (
    <Page title={words.title} back="/settings">
      <p>{words.lead}</p>
      <Options label={words.choose} value={kind} options={options} onChange={choose} />
      {kind === "own" && <OwnNetwork onChoose={(brought) => take(brought, brought.name)} />}
      {next !== undefined && <StartAgain title={words.next(next)}>{words.nextMore}</StartAgain>}
      <Section title={`${words.inUse}: ${network.name}`}>
        <NetworkFacts network={network} />
        <Fold title={words.connections}>
          <p class="quiet small">{words.connectionsMore}</p>
          <ul>
            {[...new Set(servicesOf(network).map(originOf))].map((origin) => (
              <li key={origin}>
                <code>{origin}</code>
              </li>
            ))}
          </ul>
        </Fold>
      </Section>
    </Page>
  );
}
