import { useEffect, useRef, useState } from "react";
import { errorMessage } from "../core/i18n/error-messages";
import { serverMessage } from "../core/i18n/server-message";
import { toast } from "./toast";

/** Runs a form's requests one at a time, and holds why the last one failed. `translated` never shows the server's English. */
export function useAttempt(failed: string, { translated = false } = {}) {
  const [busy, setBusy] = useState(false);
  const [error, setError] = useState<string>();
  const isMounted = useRef(false);
  useEffect(() => {
    isMounted.current = true;
    return () => {
      isMounted.current = false;
    };
  }, []);
  const attempt = async (run: () => Promise<unknown>) => {
    if (busy) return;
    setBusy(true);
    setError(undefined);
    try {
      await run();
    } catch (problem) {
      const show = isMounted.current ? setError : toast;
      show(translated ? `${failed}: ${errorMessage(problem)}` : serverMessage(failed, problem));
    }
    setBusy(false);
  };
  return { busy, error, setError, attempt };
}

/** An error that belongs to no single field. */
export function ErrorText({ text }: { text: string | null | undefined }) {
  return text ? (
    <p role="alert" className="error-text">
      {text}
    </p>
  ) : null;
}
