import { Component, type ComponentType, type ReactNode, Suspense, use } from "react";
import { uiWords } from "words/ui";
import { words } from "../core/i18n/strings";
import { Button } from "./button";

interface PartProps {
  /** Shows while the part is being loaded. */
  waiting?: ReactNode;
  /** The part's subject: when that changes, a part that failed is tried anew. */
  of?: string;
  /** A callback that runs in place of the message: for a part that has no room of its own. */
  onBroken?: () => void;
  children: ReactNode;
}

/** Grows whenever somebody wants a part that failed once more: code that could not be loaded is then asked for again. */
let tries = 0;

/** The parts on the page, which are drawn anew when code arrives: left to itself, React shows a placeholder for 300 ms at least. */
const parts = new Set<Part>();

/** A piece of the page that may fail on its own: it then says so and offers another try, and the rest goes on. */
export class Part extends Component<PartProps, { error: unknown; of: string | undefined }> {
  override state = { error: undefined as unknown, of: this.props.of };

  static getDerivedStateFromError(error: unknown) {
    return { error: error ?? new Error("unknown") };
  }

  static getDerivedStateFromProps(props: PartProps, state: { error: unknown; of: string | undefined }) {
    if (props.of === state.of) return null;
    if (state.error) tries += 1;
    return { error: undefined, of: props.of };
  }

  override componentDidMount() {
    parts.add(this);
  }

  override componentWillUnmount() {
    parts.delete(this);
  }

  override componentDidCatch(error: unknown) {
    console.error(error);
    this.props.onBroken?.();
  }

  override render() {
    if (this.state.error === undefined) {
      return <Suspense fallback={this.props.waiting ?? null}>{this.props.children}</Suspense>;
    }
    if (this.props.onBroken) return null;
    const { broken, brokenHint, again } = words(uiWords);
    const retry = () => {
      tries += 1;
      this.setState({ error: undefined });
    };
    return (
      <div className="broken" role="alert">
        <b>{broken}</b>
        <p>{brokenHint}</p>
        <Button kind="plain" icon="retry" onClick={retry}>
          {again}
        </Button>
      </div>
    );
  }
}

/** A component whose code is loaded when it is first shown, within a `Part`: `lazily(() => import("./big").then((big) => big.Big))`. */
export function lazily<P extends object>(load: () => Promise<ComponentType<P>>): ComponentType<P> {
  let loaded: ComponentType<P> | undefined;
  let asked: { promise: Promise<ComponentType<P>>; try: number; failed: boolean } | undefined;
  const ask = () => {
    // While the page is loaded anew there is nothing to say: it goes on waiting.
    const promise = load().catch(async (error) => {
      if (await reloadOnce()) return new Promise<never>(() => {});
      throw error;
    });
    const question = { promise, try: tries, failed: false };
    question.promise.then(
      (view) => {
        loaded = view;
        for (const part of parts) part.forceUpdate();
      },
      () => {
        question.failed = true;
      },
    );
    return question;
  };
  return function Lazily(props: P) {
    if (!loaded && (!asked || (asked.failed && asked.try !== tries))) asked = ask();
    const View = loaded ?? use((asked ?? ask()).promise);
    return <View {...props} />;
  };
}

/**
 * After an upgrade the server may have dropped the files of the version that is open here: the page is loaded anew, at the address that the
 * person wanted to go to. Not again within a minute, so that a file that is missing for good makes no loop. Answers whether it is done.
 */
async function reloadOnce(): Promise<boolean> {
  // Of a server that does not answer nothing would be left but the browser's own complaint.
  const answers = await fetch("/", { cache: "no-store" }).then(
    ({ ok }) => ok,
    () => false,
  );
  if (!answers) return false;
  const key = "flux-reloaded";
  try {
    if (Date.now() - Number(sessionStorage.getItem(key)) < 60_000) return false;
    sessionStorage.setItem(key, String(Date.now()));
  } catch {
    return false; // without a memory there would be no end to it
  }
  location.reload();
  return true;
}
