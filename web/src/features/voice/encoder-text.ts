import { encoderStrings } from "strings/encoder";
import { useStrings } from "../../ui/strings";
import { useValue } from "../../ui/value";
import { encoderProblem } from "./encoder-problem";

/** What is wrong with the person's encoder, and which setting to change. A code without a text keeps the server's English. */
export function useEncoderProblem(): string | undefined {
  const texts: Readonly<Record<string, string>> = useStrings(encoderStrings).problems;
  const problem = useValue(() => encoderProblem.get(), []);
  return problem && (texts[problem.code] ?? problem.message);
}
