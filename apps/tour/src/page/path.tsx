import { findStepState, type Progress, STEPS, type Step } from "../payment/progress.ts";
import type { Session } from "../payment/session.ts";
import { STEP_TEXTS } from "./step-texts.ts";
import { StepValues } from "./step-values.tsx";
import { formatSeconds } from "./values.tsx";
import "./path.css";

interface PathProps {
  readonly progress: Progress | undefined;
  readonly session: Session | undefined;
}

/** Renders the steps of the latest payment. */
export function Path(props: PathProps) {
  return (
    <ol class="path" aria-label="The payment’s path">
      {STEPS.map((step) => (
        <PathStep key={step} step={step} {...props} />
      ))}
    </ol>
  );
}

function PathStep({ step, progress, session }: PathProps & { readonly step: Step }) {
  const { name, role, definition, privacy, service = name } = STEP_TEXTS[step];
  const state = findStepState(progress, step);
  const isDone = state.kind === "done" && progress !== undefined && session !== undefined;
  const blockIndex = step === "block" ? progress?.output?.blockIndex : undefined;
  return (
    <li class="hop" data-step={step} data-state={state.kind}>
      <span class="hop-number" aria-hidden="true">
        {STEPS.indexOf(step) + 1}
      </span>
      <div class="hop-heading">
        <h2>{blockIndex === undefined ? name : `${name} ${blockIndex}`}</h2>
        <span class="hop-role">{role}</span>
        {isDone && state.time !== undefined && (
          <span class="hop-time">
            at <strong>{formatSeconds(state.time)}</strong>
          </span>
        )}
      </div>
      {definition !== undefined && (
        <p class="hop-definition">
          {definition[0]} <dfn>{definition[1]}</dfn> {definition[2]}
        </p>
      )}
      <p class="hop-privacy">
        {privacy[0]} <strong>{privacy[1]}</strong>
      </p>
      <div class="hop-result">
        {isDone && (
          <StepValues step={step} progress={progress} validatorCount={session.description.validatorCount} />
        )}
        <p class="hop-waiting" role="status">
          {state.kind === "waiting" && `Waiting for ${service}${state.reason ? `: ${state.reason}` : "…"}`}
        </p>
      </div>
      {isDone && <Traffic step={step} progress={progress} />}
    </li>
  );
}

/** Renders the size of the message between a phone and the step's service, if they exchange one. */
function Traffic({ step, progress }: { readonly step: Step; readonly progress: Progress }) {
  const messages: Partial<Record<Step, readonly [number | undefined, string]>> = {
    report: [progress.report?.bytes, progress.report?.isCached ? "cached" : "to Alice"],
    ledger: [progress.ringBytes, "to Alice"],
    validators: [progress.proposalBytes, "from Alice"],
    view: [progress.queryBytes, "to Bob"],
  };
  const [bytes, label] = messages[step] ?? [];
  if (bytes === undefined) return null;
  return (
    <p class="traffic">
      <strong>{(bytes / 1000).toFixed(1)} KB</strong> <span class="quiet">{label}</span>
    </p>
  );
}
