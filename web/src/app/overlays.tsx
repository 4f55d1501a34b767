import { appWords } from "words/app";
import { hide, overlay } from "../core/overlays";
import { lazily, Part } from "../ui/boundary";
import { useWords } from "../ui/strings";
import { toast } from "../ui/toast";
import { useValue } from "../ui/value";

const Wanted = lazily(() => import("./lazy").then((later) => later.Wanted));

/** Shows what features ask for over the page (core/overlays.ts). */
export function Overlays() {
  const wanted = useValue(() => overlay.get(), []);
  const words = useWords(appWords);
  const give = () => {
    hide();
    toast(words.notShown);
  };
  return (
    <Part of={wanted?.what ?? ""} onBroken={give}>
      {wanted && (
        <section aria-label={words.over}>
          <Wanted />
        </section>
      )}
    </Part>
  );
}
