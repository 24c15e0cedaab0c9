/** An error to show to the person who ran a command, with a description of the problem and advice on how to fix it. */
export class UserError extends Error {
  readonly advice: string | undefined;
  readonly exitCode: number;

  constructor(
    message: string,
    options: { readonly advice?: string; readonly exitCode?: number; readonly cause?: unknown } = {},
  ) {
    super(message, options.cause === undefined ? undefined : { cause: options.cause });
    this.name = "UserError";
    this.advice = options.advice;
    this.exitCode = options.exitCode ?? 1;
  }
}
