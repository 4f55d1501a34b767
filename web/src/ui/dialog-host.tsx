import type { ReactNode } from "react";
import { uiWords } from "words/ui";
import { words } from "../core/i18n/strings";
import { Cell } from "../core/reactive";
import { Part } from "./boundary";
import { toast } from "./toast";
import { useValue } from "./value";

type Render = (close: () => void) => ReactNode;

const opened = new Cell<readonly { key: number; render: Render }[]>([]);
let last = 0;

/** Opens a dialog that outlives what opened it, as a menu's item does: `open((close) => <Ask … onClose={close} />)`. */
export function open(render: Render): void {
  last += 1;
  const key = last;
  opened.update((all) => [...all, { key, render }]);
}

/** Where such dialogs stand: once, in the frame of the app. */
export function Opened() {
  const all = useValue(() => opened.get(), []);
  return all.map(({ key, render }) => {
    const close = () => opened.update((now) => now.filter((one) => one.key !== key));
    const giveUp = () => {
      close();
      toast(words(uiWords).broken);
    };
    return (
      <Part key={key} onBroken={giveUp}>
        {render(close)}
      </Part>
    );
  });
}
