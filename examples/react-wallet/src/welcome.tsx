import { generateMnemonic } from "@mobilecoin-ts/client/worker";
import { useState } from "react";

interface WelcomeProps {
  isOpening: boolean;
  error: Error | undefined;
  onOpen: (phrase: string) => void;
}

export function Welcome({ isOpening, error, onOpen }: WelcomeProps) {
  const [phrase, setPhrase] = useState("");
  const [created, setCreated] = useState<string>();
  function create() {
    const words = generateMnemonic();
    setCreated(words);
    setPhrase(words);
  }
  return (
    <form action={() => onOpen(phrase.trim())}>
      <h1>Devnet wallet</h1>
      {/* Password managers offer to save the phrase under this username. */}
      <input autoComplete="username" defaultValue="wallet" hidden />
      <label>
        Recovery phrase
        <input
          type="password"
          autoComplete="current-password"
          required
          value={phrase}
          onChange={(event) => setPhrase(event.target.value)}
        />
      </label>
      {phrase === created && (
        <>
          <p>
            Write down these words. Anyone who has them can spend your funds, and you need them each time you
            open this page.
          </p>
          <code>{created}</code>
        </>
      )}
      {error && <p role="alert">{error.message}</p>}
      <div className="buttons">
        <button type="submit" disabled={isOpening}>
          {isOpening ? "Opening…" : "Open wallet"}
        </button>
        {phrase !== created && (
          <button type="button" disabled={isOpening} onClick={create}>
            Create wallet
          </button>
        )}
      </div>
    </form>
  );
}
