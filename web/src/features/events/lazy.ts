export { LinkedEvents } from "./card";
export { EventDetails } from "./details";
export { FeedSettings } from "./feed";
export { EventForm } from "./form";
export { EventList } from "./list";
