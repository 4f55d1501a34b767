import { type DragEvent, type KeyboardEvent, useRef, useState } from "react";

/** Where a thing that is dragged would come to lie. `within`: into what it is held over. */
export type Spot = "before" | "after" | "within";

interface Order {
  /** Puts one thing before, after or into another. */
  move(id: string, spot: Spot, other: string): void;
  /** Whether the thing can take others in. */
  takes?(id: string, other: string): boolean;
  /** Moves a thing by one place: Alt with the arrow up or down. */
  step?(id: string, by: -1 | 1): void;
}

/**
 * Things in an order that people change: by dragging, and by Alt with the arrow up or down. Spread `item(id)` over each element; its
 * `data-spot` says where the dragged thing would go.
 */
export function useOrder({ move, takes, step }: Order) {
  const dragged = useRef<string | undefined>(undefined);
  const [over, setOver] = useState<{ id: string; spot: Spot }>();

  const spotOf = (event: DragEvent<HTMLElement>, id: string): Spot => {
    const box = event.currentTarget.getBoundingClientRect();
    const share = (event.clientY - box.top) / box.height;
    if (dragged.current && takes?.(id, dragged.current)) return share < 0.3 ? "before" : "within";
    return share < 0.5 ? "before" : "after";
  };

  return (id: string) => ({
    draggable: true,
    "data-spot": over?.id === id ? over.spot : undefined,
    onDragStart(event: DragEvent<HTMLElement>) {
      event.stopPropagation();
      dragged.current = id;
      event.dataTransfer.effectAllowed = "move";
    },
    onDragOver(event: DragEvent<HTMLElement>) {
      if (!dragged.current || dragged.current === id) return;
      event.preventDefault();
      event.stopPropagation();
      const spot = spotOf(event, id);
      if (over?.id !== id || over.spot !== spot) setOver({ id, spot });
    },
    onDragLeave() {
      setOver(undefined);
    },
    onDrop(event: DragEvent<HTMLElement>) {
      if (!dragged.current || dragged.current === id) return;
      event.preventDefault();
      event.stopPropagation();
      move(dragged.current, spotOf(event, id), id);
      dragged.current = undefined;
      setOver(undefined);
    },
    onDragEnd() {
      dragged.current = undefined;
      setOver(undefined);
    },
    onKeyDown(event: KeyboardEvent<HTMLElement>) {
      if (!event.altKey || event.ctrlKey || (event.key !== "ArrowUp" && event.key !== "ArrowDown")) return;
      event.preventDefault();
      step?.(id, event.key === "ArrowUp" ? -1 : 1);
    },
  });
}

/** The list with one of its things put before or after another. */
export function reordered<T>(list: readonly T[], thing: T, spot: Spot, other: T): T[] {
  const rest = list.filter((one) => one !== thing);
  const at = rest.indexOf(other);
  if (at < 0 || rest.length === list.length) return [...list];
  rest.splice(spot === "before" ? at : at + 1, 0, thing);
  return rest;
}
