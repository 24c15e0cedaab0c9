import { encodeQR } from "qr";
import { useMemo, useState } from "react";
import { PixelRatio, Platform, Share, useWindowDimensions, View } from "react-native";
import { Button, Code, Note, Problem, Screen, useAction } from "../ui";

/** A browser's high-contrast mode would otherwise give the modules and their background the same color. */
const QR_COLORS = {
  backgroundColor: "white",
  ...(Platform.OS === "web" && { forcedColorAdjust: "none" as const }),
};

export function Receive({ address, onBack }: { address: string; onBack: () => void }) {
  const { run, error } = useAction();
  const [copyLabel, setCopyLabel] = useState("Copy address");
  const copy = () => navigator.clipboard.writeText(address).then(() => setCopyLabel("Copied"));
  const isWeb = Platform.OS === "web";
  const share = () => run(async () => (isWeb ? copy() : Share.share({ message: address })));
  return (
    <Screen
      title="Receive"
      onBack={onBack}
      footer={<Button primary label={isWeb ? copyLabel : "Share"} onPress={share} />}
    >
      <QrCode text={`mob:///b58/${address}`} />
      <Note>Any MobileCoin wallet can pay this address. It does not reveal your balance or payments.</Note>
      <Code>{address}</Code>
      <Problem error={error} />
    </Screen>
  );
}

/** Draws each horizontal run of dark modules as a view, so that the app needs no native drawing library. */
function QrCode({ text }: { text: string }) {
  const rows = useMemo(() => encodeQR(text, "raw", { ecc: "low", border: 4 }), [text]);
  const available = Math.min(useWindowDimensions().width - 32, 400);
  // Modules of whole pixels leave no seams.
  const unit = Math.floor((available * PixelRatio.get()) / rows.length) / PixelRatio.get();
  const size = unit * rows.length;
  const runs = rows.flatMap((row, y) =>
    [...row.map(Number).join("").matchAll(/1+/g)].map((run) => ({
      top: y * unit,
      left: run.index * unit,
      width: run[0].length * unit,
    })),
  );
  return (
    <View
      role="img"
      aria-label="QR code"
      style={[{ width: size, height: size, alignSelf: "center", borderRadius: 10 }, QR_COLORS]}
    >
      {runs.map((run) => (
        <View
          key={`${run.top} ${run.left}`}
          style={[run, { position: "absolute", height: unit, backgroundColor: "black" }]}
        />
      ))}
    </View>
  );
}
