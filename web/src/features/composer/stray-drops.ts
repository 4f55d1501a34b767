export const hasFiles = (event: DragEvent) => event.dataTransfer?.types.includes("Files") === true;
export const isWithin = ({ target }: Event, selector: string) =>
  target instanceof Element && target.closest(selector) !== null;

/** Keeps the browser from leaving the page for a file that is dropped where nothing takes it. */
export function preventStrayDrops(): void {
  const refuse = (event: DragEvent) => {
    if (event.defaultPrevented || !event.dataTransfer || !hasFiles(event) || isWithin(event, "[type=file]")) return;
    event.preventDefault();
    event.dataTransfer.dropEffect = "none";
  };
  addEventListener("dragover", refuse);
  addEventListener("drop", refuse);
}
