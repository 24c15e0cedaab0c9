import { mainnet, type Network, testnet } from "@mobilecoin-ts/sdk/worker";
import { Fold, Page, Section } from "@mobilecoin-ts/ui";
import { useEffect, useState } from "preact/hooks";
import { originOf, servicesOf } from "../../network/allow-connections.ts";
import { isSameNetwork } from "../../network/network-kind.ts";
import { servedNetwork } from "../../network/served-network.ts";
import { chooseNetwork, type NetworkChoice, readChoice } from "../../session/chosen-network.ts";
import { useSession } from "../../session/index.ts";
import { useNetworkApproval } from "../lock/use-network-approval.tsx";
import { type DescribedOption, Options } from "../options.tsx";
import { RestartPrompt } from "../restart-prompt.tsx";
import { CustomNetwork } from "./custom-network-form.tsx";
import { messages } from "./messages.ts";
import { NetworkFacts } from "./network-facts.tsx";
import { formatNetworkName } from "./network-name.ts";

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

type Kind = "served" | "mainnet" | "testnet" | "custom";

export function NetworkView({ served, choice }: NetworkViewProps) {
  const { network } = useSession();
  const [chosen, setChosen] = useState<Kind>(typeof choice === "string" ? choice : "custom");
  /** The name of the network to use after the next reload, if it differs from the current one. */
  const [next, setNext] = useState<string>();
  // If the page's server has no network, the default is mainnet.
  const kind = chosen === "served" && served === undefined && network === mainnet ? "mainnet" : chosen;

  const select = async (choice: Exclude<NetworkChoice, object> | Network, selected: Network) => {
    await chooseNetwork(choice);
    setNext(isSameNetwork(selected, network) ? undefined : formatNetworkName(selected));
  };
  const approval = useNetworkApproval((custom) => select(custom, custom));
  const choose = (kind: Kind) => {
    setChosen(kind);
    if (kind === "mainnet") void select(kind, mainnet);
    else if (kind === "testnet") void select(kind, testnet);
    else if (kind === "served" && served !== undefined) void select(kind, served);
  };
  const options: readonly DescribedOption<Kind>[] = [
    ...(served === undefined
      ? []
      : [
          {
            value: "served",
            label: messages.served(formatNetworkName(served)),
            detail: messages.servedDetail,
          } as const,
        ]),
    { value: "mainnet", label: messages.main, detail: messages.mainDetail },
    { value: "testnet", label: messages.test, detail: messages.testDetail },
    { value: "custom", label: messages.custom, detail: messages.customDetail },
  ];
  return (
    <Page title={messages.title} back="/settings">
      <p>{messages.intro}</p>
      <Options label={messages.choose} value={kind} options={options} onChange={choose} />
      {kind === "custom" && <CustomNetwork onChoose={approval.request} />}
      {approval.prompt}
      {next !== undefined && <RestartPrompt title={messages.next(next)}>{messages.nextDetail}</RestartPrompt>}
      <Section title={messages.current(formatNetworkName(network))}>
        <NetworkFacts network={network} />
        <Fold title={messages.connections}>
          <p class="quiet small">{messages.connectionsDetail}</p>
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
