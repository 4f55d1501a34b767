import { type KeyboardEvent, type PointerEvent, useEffect, useLayoutEffect, useRef, useState } from "react";
import { fileViewerWords } from "words/fileViewer";
import type { Attachment } from "../../core/model/types";
import { Tool } from "../../ui/button";
import { Icon } from "../../ui/icon";
import { useFocusReturn } from "../../ui/popover";
import { useWords } from "../../ui/strings";
import { tip } from "../../ui/tooltip";
import { Blur } from "./blur";
import { boxFor } from "./kind";
import { moved, whole, type Zoom, zoomed } from "./zoom";

interface ViewerProps {
  pictures: readonly Attachment[];
  start: number;
  onClose(): void;
}

const step = 1.5;

/** Pictures over the whole page: arrows go from one to the next, plus, minus, the wheel and two fingers zoom. */
export function Viewer({ pictures, start, onClose }: ViewerProps) {
  const words = useWords(fileViewerWords);
  const dialog = useRef<HTMLDialogElement>(null);
  const [at, setAt] = useState(start);
  const [zoom, setZoom] = useState(whole);
  const fingers = useRef(new Map<number, { x: number; y: number }>());
  useFocusReturn(dialog);
  useLayoutEffect(() => {
    const element = dialog.current;
    element?.showModal();
    return () => element?.close();
  }, []);

  const picture = pictures[at];
  const view = { width: window.innerWidth, height: window.innerHeight };
  const size = boxFor(picture?.width ?? 1, picture?.height ?? 1, {
    width: view.width * 0.94,
    height: view.height * 0.84,
  });
  const resize = (factor: number, point = { x: 0, y: 0 }) => setZoom((now) => zoomed(now, factor, point, size, view));
  const fromMiddle = ({ clientX, clientY }: { clientX: number; clientY: number }) => ({
    x: clientX - view.width / 2,
    y: clientY - view.height / 2,
  });
  const go = (by: number) => {
    setAt((at + by + pictures.length) % pictures.length);
    setZoom(whole);
  };

  const latest = useRef(resize);
  latest.current = resize;
  useEffect(() => {
    // React listens to the wheel passively, and then the page behind would zoom.
    const wheel = (event: WheelEvent) => {
      event.preventDefault();
      latest.current(Math.exp(-event.deltaY / 300), fromMiddle(event));
    };
    const element = dialog.current;
    element?.addEventListener("wheel", wheel, { passive: false });
    return () => element?.removeEventListener("wheel", wheel);
  });

  const key = (event: KeyboardEvent) => {
    const forward = getComputedStyle(event.currentTarget).direction === "rtl" ? -1 : 1;
    if (event.key === "ArrowRight" && pictures.length > 1) go(forward);
    else if (event.key === "ArrowLeft" && pictures.length > 1) go(-forward);
    else if (event.key === "+" || event.key === "=") resize(step);
    else if (event.key === "-") resize(1 / step);
    else if (event.key === "0") setZoom(whole);
    else return;
    event.preventDefault();
  };

  const drag = (event: PointerEvent) => {
    const before = fingers.current.get(event.pointerId);
    if (!before) return;
    const now = { x: event.clientX, y: event.clientY };
    const other = [...fingers.current].find(([id]) => id !== event.pointerId)?.[1];
    fingers.current.set(event.pointerId, now);
    if (other) {
      const factor =
        Math.hypot(now.x - other.x, now.y - other.y) / Math.max(1, Math.hypot(before.x - other.x, before.y - other.y));
      resize(factor, fromMiddle({ clientX: (now.x + other.x) / 2, clientY: (now.y + other.y) / 2 }));
    } else {
      setZoom((zoom: Zoom) => moved(zoom, now.x - before.x, now.y - before.y, size, view));
    }
  };
  const lift = (event: PointerEvent) => fingers.current.delete(event.pointerId);

  if (!picture) return null;
  return (
    <dialog
      ref={dialog}
      className="viewer"
      aria-label={picture.description || picture.filename}
      onCancel={(event) => {
        event.preventDefault();
        onClose();
      }}
      onKeyDown={key}
      onClick={(event) => {
        if (event.target === event.currentTarget) onClose();
      }}
    >
      {/* biome-ignore lint/a11y/noStaticElementInteractions: the keys do all that a pointer does here */}
      <div
        className="shown"
        key={picture.id}
        style={{ ...size, transform: `translate(${zoom.x}px, ${zoom.y}px) scale(${zoom.scale})` }}
        onPointerDown={(event) => {
          event.currentTarget.setPointerCapture(event.pointerId);
          fingers.current.set(event.pointerId, { x: event.clientX, y: event.clientY });
        }}
        onPointerMove={drag}
        onPointerUp={lift}
        onPointerCancel={lift}
        onDoubleClick={(event) => (zoom.scale > 1 ? setZoom(whole) : resize(3, fromMiddle(event)))}
      >
        <Blur hash={picture.placeholder} />
        <img src={picture.url} alt={picture.description || picture.filename} draggable={false} />
      </div>
      <header>
        <p dir="auto">{picture.description || picture.filename}</p>
        {pictures.length > 1 && (
          <small aria-live="polite">{words.position({ now: at + 1, all: pictures.length })}</small>
        )}
        <Tool icon="add" label={words.larger} shortcut="+" onClick={() => resize(step)} />
        <a className="tool" href={picture.url} download={picture.filename} {...tip(words.downloadThis)}>
          <Icon name="download" />
        </a>
        <Tool icon="close" label={words.close} shortcut="Esc" onClick={onClose} data-autofocus />
      </header>
      {pictures.length > 1 && (
        <>
          <Tool className="before" icon="back" label={words.previous} shortcut="←" onClick={() => go(-1)} />
          <Tool className="after" icon="forward" label={words.next} shortcut="→" onClick={() => go(1)} />
        </>
      )}
    </dialog>
  );
}
