import { Fold } from "@mobilecoin-ts/ui";
import { messages } from "./messages.ts";

/**
 * Explains how to import a phrase from other MobileCoin wallets.
 *
 * Signal derives account 0 from 24 words, and queries the Fog view server of the `mainnet` preset. Only its Android app
 * has a different report server and authority (signalapp/Signal-Android, Wallet.java and MobileCoinMainNetConfig.java;
 * signalapp/Signal-iOS, MobileCoinAPI+Configuration.swift). The desktop wallet imports a mnemonic or 64 hex digits of
 * root entropy, and uses Fog only on request (mobilecoinofficial/desktop-wallet, AuthPage.presenter.tsx).
 *
 * Older Signal releases used Signal's own view server, so a payment from that time may need a recovery scan.
 */
export function OtherWallets() {
  const text = messages.otherWallets;
  return (
    <div>
      <Fold title={text.signalTitle}>
        <p>{text.signalPhrase}</p>
        <p>{text.signalBalance}</p>
        <p>{text.signalLimits}</p>
      </Fold>
      <Fold title={text.desktopTitle}>
        <p>{text.desktopPhrase}</p>
        <p>{text.desktopScan}</p>
        <p>{text.desktopLimits}</p>
      </Fold>
    </div>
  );
}
